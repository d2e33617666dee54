package barnabas.management.access;

/** A login has failed. The message is for the client. */
final class WrongCredentials extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String reason;

    /** @param reason for the event; contains nothing that the client can choose, or it could fill the log */
    WrongCredentials(String sentence, String reason) {
        super(sentence, null, false, false);
        this.reason = reason;
    }

    String reason() {
        return reason;
    }
}
