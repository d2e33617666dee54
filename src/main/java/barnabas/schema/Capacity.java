package barnabas.schema;

/**
 * Keeps the registry within its limits (rule R17). What exists always loads, and deletions are always possible.
 *
 * @param bytesMax the setting {@code schemas.bytes}
 */
record Capacity(SchemaState state, long bytesMax) {
    /** Throws if the registry cannot take another version, together with so many further bytes. */
    void requireRoomForVersion(long bytes) {
        if (state.versionCount() >= SchemaLimits.VERSIONS_MAX) {
            throw SchemaError.TOO_LARGE.because("The registry has reached its limit of " + SchemaLimits.VERSIONS_MAX
                    + " versions: delete versions permanently.");
        }
        requireRoom(bytes);
    }

    void requireRoom(long bytes) {
        if (state.bytes() + bytes > bytesMax) {
            throw SchemaError.TOO_LARGE.because("The registry would exceed its limit of " + bytesMax
                    + " bytes: delete versions permanently, or raise schemas.bytes.");
        }
    }
}
