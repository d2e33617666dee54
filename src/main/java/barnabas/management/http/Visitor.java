package barnabas.management.http;

import akka.http.javadsl.model.AttributeKey;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.StatusCodes;
import barnabas.access.Permissions;
import barnabas.access.Permissions.Wanted;
import barnabas.events.ChangeEvents;
import barnabas.events.Events;
import barnabas.events.Requester;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * Who has sent a request to the management port. The {@code AccessFilter} notes it on the request.
 *
 * @param authenticated whether the password, token or certificate is still valid; does not block
 */
public record Visitor(Permissions permissions, BooleanSupplier authenticated) {
    /** Why nobody may change anything. */
    public static final String CHANGES_DISABLED =
            "Changes are disabled: barnabas.management.writable is false on this broker.";

    private static final AttributeKey<Visitor> KEY = AttributeKey.create("barnabas-visitor", Visitor.class);

    public static Visitor of(HttpRequest request) {
        return request.getAttribute(KEY)
                .orElseThrow(() -> new IllegalStateException("the request has not passed the access check"));
    }

    public HttpRequest attachTo(HttpRequest request) {
        return request.addAttribute(KEY, this);
    }

    /** The request's visitor, as the events of its changes name it. */
    public static Requester requester(HttpRequest request) {
        return Requester.of(of(request).permissions().client());
    }

    /** Reports the changes that a request makes without the controller. */
    public static ChangeEvents changes(HttpRequest request, Events auditLog) {
        return new ChangeEvents(auditLog, requester(request), name(request));
    }

    /** Such as {@code DELETE /api/topics/orders}. */
    public static String name(HttpRequest request) {
        return request.method().name() + " /"
                + String.join("/", request.getUri().pathSegments());
    }

    public boolean mayDescribe(ResourceType type, String name) {
        return permissions.mayKnowOf(AclOperation.DESCRIBE, type, name);
    }

    /** Whether the visitor may describe the topic of a partition such as {@code orders-3}. */
    public boolean mayDescribePartition(String partition) {
        return mayDescribe(ResourceType.TOPIC, partition.substring(0, partition.lastIndexOf('-')));
    }

    /** Whether the request's visitor has a permission. If not, that is reported. */
    static boolean isAllowed(HttpRequest request, Wanted wanted) {
        return of(request).permissions().allow(name(request), wanted.operation(), wanted.type(), wanted.name());
    }

    /** Throws a {@link Refusal} if the request's visitor lacks the permission. */
    public static void require(HttpRequest request, AclOperation operation, ResourceType type, String name) {
        Wanted wanted = new Wanted(operation, type, name);
        if (!isAllowed(request, wanted)) {
            throw new Refusal(StatusCodes.FORBIDDEN, of(request).refusalMessage(wanted));
        }
    }

    /** Why the visitor would be refused. Null if it would not. Reports nothing. */
    public @Nullable String refusal(AclOperation operation, ResourceType type, String name) {
        return permissions.mayKnowOf(operation, type, name) ? null : refusalMessage(new Wanted(operation, type, name));
    }

    private String refusalMessage(Wanted wanted) {
        return permissions.client().principal().getName() + " needs an ACL for " + wanted.operation() + " on "
                + (wanted.type() == ResourceType.CLUSTER ? "the cluster" : wanted.type() + " '" + wanted.name() + "'")
                + (permissions.client().principal().equals(KafkaPrincipal.ANONYMOUS)
                        ? ": log in as a user who has one."
                        : ".");
    }
}
