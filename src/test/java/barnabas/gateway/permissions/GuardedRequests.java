package barnabas.gateway.permissions;

import barnabas.access.Acls;
import barnabas.access.Authorizer;
import barnabas.access.CertificateNames;
import barnabas.access.Login;
import barnabas.access.Session;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.CheckedCodecs;
import barnabas.metadata.BrokerImage;
import barnabas.quota.Usage;
import java.net.InetAddress;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiMessage;

/** Requests of an anonymous client for which ACLs decide. */
final class GuardedRequests {
    private GuardedRequests() {}

    static <Q extends ApiMessage> ApiRequest<Q> of(Acls acls, int version, Q body) {
        Authorizer authorizer = new Authorizer(
                Authorizer.Mode.ON, Set.of(), false, () -> acls, (client, request, wanted, because, refused) -> {});
        InetAddress address = InetAddress.getLoopbackAddress();
        return new ApiRequest<>(
                (short) version,
                "test",
                "",
                address,
                BrokerImage.MAIN_LISTENER,
                new Session(new Login(null), authorizer, CertificateNames.DEFAULT, address, () -> null),
                Usage.UNLIMITED,
                new CheckedCodecs(),
                body);
    }
}
