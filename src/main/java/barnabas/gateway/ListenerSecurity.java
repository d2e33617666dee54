package barnabas.gateway;

import barnabas.access.Authentication;
import barnabas.access.Authorizer;
import barnabas.access.CertificateNames;
import barnabas.quota.Usage;
import barnabas.sockets.Channels;
import org.jspecify.annotations.Nullable;

/**
 * What a client has to do before a listener serves it, and what it may do then and how much.
 *
 * @param channels how its connection is encrypted
 * @param authentication null if it does not authenticate with SASL
 * @param names finds its name in its certificate, if it has not authenticated with SASL
 * @param usage counts what clients have used of their quotas
 */
public record ListenerSecurity(
        Channels channels,
        @Nullable Authentication authentication,
        CertificateNames names,
        Authorizer authorizer,
        Usage usage) {
    /** Serves everyone, without encryption. */
    public static final ListenerSecurity OPEN =
            new ListenerSecurity(Channels.PLAIN, null, CertificateNames.DEFAULT, Authorizer.OFF, Usage.UNLIMITED);
}
