package barnabas.config;

import java.util.List;

/** The certificates of a broker. */
public final class TlsRows {
    private static final Section ROWS = new Section();

    /**
     * The settings of one certificate.
     *
     * @param ca who signs the certificates of the other side
     */
    public record Files(
            Setting<String> certificate,
            Setting<String> key,
            Setting<String> keyPassword,
            Setting<String> ca,
            Setting<String> caPassword) {
        /** The same settings in another section of the file. */
        public Files in(String section) {
            return new Files(
                    certificate.withName(section + ".certificate"),
                    key.withName(section + ".key"),
                    keyPassword.withName(section + ".key-password"),
                    ca.withName(section + ".ca"),
                    caPassword.withName(section + ".ca-password"));
        }
    }

    /** For all ports that have no certificate of their own. */
    public static final Files BROKER = files(
            "tls",
            "BARNABAS_TLS",
            "A file with the broker's certificate and those between it and the CA: PEM, DER or a key store.",
            "Its key, in PEM or DER, if it is not in the same file.",
            "The password of the key or of the key store.",
            "Who signs the certificates of brokers and clients: a PEM file or a key store.",
            "Its password, if it is a key store.");

    public static final Setting<String> BROKER_NAME = ROWS.text("tls.broker-name", "barnabas-broker")
            .variable("BARNABAS_TLS_BROKER_NAME")
            .doc("The DNS name that only certificates of brokers contain.");

    public static final Files KAFKA = files(
            "kafka.tls",
            "BARNABAS_KAFKA_TLS",
            "The certificate for Kafka clients, if it is not `tls.certificate`.",
            "Its key.",
            "The password of this key.",
            "Who signs the certificates of Kafka clients, if it is not `tls.ca`.",
            "The password of this file.");

    private TlsRows() {}

    /** Declares the settings of one certificate. The texts explain them in their order. */
    private static Files files(
            String section,
            String variables,
            String certificate,
            String key,
            String keyPassword,
            String ca,
            String caPassword) {
        return new Files(
                row(section + ".certificate", variables + "_CERTIFICATE", certificate),
                row(section + ".key", variables + "_KEY", key),
                row(section + ".key-password", variables + "_KEY_PASSWORD", keyPassword),
                row(section + ".ca", variables + "_CA", ca),
                row(section + ".ca-password", variables + "_CA_PASSWORD", caPassword));
    }

    private static Setting<String> row(String name, String variable, String explanation) {
        return ROWS.text(name, "").variable(variable).doc(explanation);
    }

    static List<Setting<?>> all() {
        return ROWS.rows();
    }
}
