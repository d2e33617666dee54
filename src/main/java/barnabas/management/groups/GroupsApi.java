package barnabas.management.groups;

import static barnabas.management.http.Endpoint.GROUP_PATH;
import static barnabas.management.http.Endpoint.api;
import static barnabas.management.http.Endpoint.delete;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Endpoint.post;
import static barnabas.management.http.Guarded.checksEachResource;
import static barnabas.management.http.Guarded.requires;
import static barnabas.management.http.Json.respondLater;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.resource.ResourceType.GROUP;

import akka.actor.typed.Behavior;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Route;
import barnabas.broker.ClusterView;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.queue.ShareLeaders;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.events.Events;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Json;
import barnabas.management.http.JsonPost;
import barnabas.management.http.Refusal;
import barnabas.management.http.Subject;
import barnabas.management.http.Visitor;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.apache.kafka.common.protocol.Errors;

/** {@code /api/groups}: lists and describes consumer groups and share groups. Of a group without members, it sets offsets or deletes it. */
public final class GroupsApi implements Subject {

    private final ClusterView cluster;
    private final ClusterGroups groups;
    private final GroupSeeks seeks;
    private final Behavior<GroupsResponder.Command> responder;

    /** @param blocking threads that may read records */
    public GroupsApi(
            ClusterView cluster,
            GroupCoordinators coordinators,
            ReplicaDirectory replicas,
            ShareLeaders shareLeaders,
            Events auditLog,
            Executor blocking) {
        this.cluster = cluster;
        this.groups = new ClusterGroups(cluster);
        this.seeks = new GroupSeeks(cluster, auditLog);
        this.responder = GroupsResponder.create(cluster, coordinators, replicas, shareLeaders, blocking);
    }

    @Override
    public Map<String, Behavior<?>> responders() {
        return Map.of(GroupsResponder.NAME, responder);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(api("groups"), checksEachResource(this::list)),
                get(GROUP_PATH, name -> requires(DESCRIBE, GROUP, name, request -> describe(request, name))),
                delete(
                        GROUP_PATH,
                        name -> requires(DELETE, GROUP, name, request -> respondLater(seeks.delete(request, name)))),
                post(GROUP_PATH.slash("offsets"), name -> requires(READ, GROUP, name, request -> seek(request, name))));
    }

    private Route list(HttpRequest request) {
        return respondLater(new GroupsList(groups, cluster.image().featureLevel(), request).read());
    }

    private Route describe(HttpRequest request, String name) {
        return respondLater(groups.group(name).thenApply(found -> {
            if (found.error() != Errors.NONE) {
                throw new Refusal(
                        StatusCodes.SERVICE_UNAVAILABLE,
                        "The coordinator of '" + name + "' is not available: "
                                + found.error().message());
            }
            if (found.group() == null) {
                throw new Refusal(StatusCodes.NOT_FOUND, "There is no group '" + name + "'.");
            }
            return VisibleGroup.of(Visitor.of(request), found.group());
        }));
    }

    /** With {@code {"to":"start"}}, for example, as {@code barnabas group seek} sends it. */
    private Route seek(HttpRequest request, String group) {
        return new JsonPost(SeekRequest.FIELDS)
                .route(
                        request,
                        body -> seeks.seek(request, group, SeekRequest.parse(body))
                                .thenApply(Json::ok));
    }
}
