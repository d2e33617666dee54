package barnabas.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names and addresses for which a certificate is valid. */
final class HostNames {
    private static final int DNS_NAME = 2;
    private static final int ADDRESS = 7;

    private HostNames() {}

    static List<String> dnsNames(@Nullable X509Certificate certificate) {
        return alternatives(certificate, DNS_NAME);
    }

    /** Whether a client that connects to this host accepts the names in the certificate (RFC 2818). */
    static boolean matchesHost(X509Certificate certificate, String host) {
        if (host.contains(":") || host.matches("[0-9.]+")) {
            return alternatives(certificate, ADDRESS).contains(canonical(host));
        }
        List<String> names = dnsNames(certificate);
        String wildcard = host.replaceFirst("^[^.]*", "*");
        return (names.isEmpty() ? commonNames(certificate) : names.stream())
                .anyMatch(name -> name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard));
    }

    /** An IPv6 address has many spellings. Java never takes one in brackets for a name that it has to look up. */
    private static String canonical(String address) {
        try {
            return address.contains(":")
                    ? InetAddress.getByName(address.startsWith("[") ? address : "[" + address + "]")
                            .getHostAddress()
                    : address;
        } catch (UnknownHostException malformed) {
            return address;
        }
    }

    private static Stream<String> commonNames(X509Certificate certificate) {
        return Stream.of(certificate.getSubjectX500Principal().getName().split(",", -1))
                .filter(part -> part.startsWith("CN="))
                .map(part -> part.substring("CN=".length()));
    }

    private static List<String> alternatives(@Nullable X509Certificate certificate, int type) {
        try {
            Collection<List<?>> all = certificate == null ? null : certificate.getSubjectAlternativeNames();
            return all == null
                    ? List.of()
                    : all.stream()
                            .filter(entry -> entry.get(0).equals(type))
                            .map(entry -> String.valueOf(entry.get(1)))
                            .toList();
        } catch (CertificateParsingException unreadable) {
            return List.of();
        }
    }
}
