package barnabas.server;

import barnabas.access.Acl;
import barnabas.access.Acls;
import barnabas.access.Authorizer;
import barnabas.access.Client;
import barnabas.access.KnownUsers;
import barnabas.access.Permissions;
import barnabas.events.AuditLog;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.events.Requester;
import barnabas.management.access.Visitors;
import barnabas.metadata.MetadataImage;
import barnabas.quota.Usage;
import barnabas.server.config.NodeConfig;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Who the clients of a broker are, what they may do, and how much: by its configuration file and by the cluster's metadata.
 *
 * @param authorizer reports what it refuses as events, and to the logger {@code barnabas.audit}
 */
record ClientAccess(KnownUsers users, Authorizer authorizer, Usage usage) {
    /** @param image {@link MetadataImage#EMPTY} until the broker has read the metadata */
    static ClientAccess of(NodeConfig.Security security, Supplier<MetadataImage> image, Events events) {
        Supplier<Acls> acls = () -> acls(image.get());
        return new ClientAccess(
                new KnownUsers(security.users(), () -> image.get().users()),
                new Authorizer(
                        security.authorization(),
                        security.superUsers(),
                        security.allowIfNoAcl(),
                        acls,
                        (client, request, wanted, because, refused) ->
                                report(events, client, request, wanted, reason(acls.get(), because), refused)),
                new Usage(() -> image.get().quotas()));
    }

    /** The same users on the ports for HTTP. */
    Visitors visitors(NodeConfig config, Events events) {
        // On a port without a password, a login gives nothing that the same user could not get on a Kafka port.
        boolean isAtRisk = config.access().identifiesClients() && config.hasListenerWithoutLogin();
        return new Visitors(
                users,
                authorizer,
                config.security().names(),
                config.brokerCertificates(),
                events,
                config.security().tokens(),
                () -> isAtRisk && authorizer.mayLetAnonymousCreateUsers());
    }

    /** The management port is open before the broker has its metadata, for as long as the cluster has no majority. */
    private static Acls acls(MetadataImage image) {
        return image == MetadataImage.EMPTY ? Acls.NOT_LOADED : image.acls();
    }

    private static String reason(Acls acls, @Nullable Acl because) {
        if (because != null) {
            return because.toString();
        }
        return acls == Acls.NOT_LOADED ? "the broker has not loaded the ACLs yet" : "no ACL allows it";
    }

    private static void report(
            Events events, Client client, String request, Permissions.Wanted wanted, String reason, boolean refused) {
        String what = client.principal() + (refused ? " was refused " : " would be refused ") + wanted.operation()
                + " on " + wanted.type() + " '" + wanted.name() + "'";
        Event event = Event.of(EventKind.ACCESS_DENIED, System.currentTimeMillis(), what + ": " + reason)
                .with("request", request)
                .by(Requester.of(client));
        events.emit(event);
        AuditLog.write(
                what + " request=" + request + " address=" + client.address().getHostAddress() + ": " + reason);
    }
}
