package barnabas.journal;

import barnabas.log.file.FolderLock;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Derives a folder's name from a persistence id. Letters, digits, {@code -} and {@code _} stay as they are, and any
 * other byte of the UTF-8 form becomes {@code %xx}. A name that would be too long for file systems is cut off, and ends
 * with {@code .} and the id's SHA-256. The id {@code lock} becomes {@code %6cock}, because {@code lock} is the file that
 * locks the journal.
 */
final class PersistenceIdFolder {
    private static final int NAME_MAX = 200;
    private static final int CUT = 120;
    private static final HexFormat HEX = HexFormat.of();

    private PersistenceIdFolder() {}

    static String name(String persistenceId) {
        if (persistenceId.equals(FolderLock.LOCK_FILE)) {
            return "%6cock";
        }
        byte[] bytes = persistenceId.getBytes(StandardCharsets.UTF_8);
        StringBuilder name = new StringBuilder();
        for (byte b : bytes) {
            if (isPlain(b)) {
                name.append((char) b);
            } else {
                HEX.toHexDigits(name.append('%'), b);
            }
        }
        return name.length() <= NAME_MAX ? name.toString() : withHash(name.toString(), persistenceId);
    }

    /** A second name for the id. No other id has it, even on a file system that ignores case. */
    static String hashedName(String persistenceId) {
        return withHash(name(persistenceId), persistenceId);
    }

    private static String withHash(String name, String persistenceId) {
        return name.substring(0, Math.min(name.length(), CUT)) + "."
                + sha256(persistenceId.getBytes(StandardCharsets.UTF_8));
    }

    private static boolean isPlain(byte b) {
        return (b >= 'a' && b <= 'z') || (b >= 'A' && b <= 'Z') || (b >= '0' && b <= '9') || b == '-' || b == '_';
    }

    private static String sha256(byte[] bytes) {
        try {
            return HEX.formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
