package barnabas.gateway;

/** Thrown for bytes that are not a valid request. The connection is closed, and the message becomes one log line. */
sealed class BadRequestException extends RuntimeException permits UnsupportedApiException {
    private static final long serialVersionUID = 1;

    BadRequestException(String message) {
        // No stack trace: any client can cause this exception, and an attacker could cause many.
        super(message, null, false, false);
    }
}
