package barnabas.tls;

/** One of the {@link CertificateFiles} cannot be used. The message names the file and the cause. */
public final class UnusableFile extends IllegalArgumentException {
    /** The part that has to change. */
    public enum Part {
        CERTIFICATE,
        KEY,
        PASSWORD,
        CA,
        CA_PASSWORD
    }

    private final Part part;

    UnusableFile(Part part, String message) {
        super(message);
        this.part = part;
    }

    public Part part() {
        return part;
    }
}
