package barnabas.gateway.admin;

import barnabas.access.Acl;
import barnabas.access.Authorizer;
import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.metadata.AccessChange;
import barnabas.model.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DeleteAclsResponse;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Handle DescribeAcls, CreateAcls and DeleteAcls. Without authorization they answer SECURITY_DISABLED, like a Kafka
 * broker without an authorizer, by which tools find out that there are no ACLs.
 */
final class AclHandlers {
    private static final short DISABLED = Errors.SECURITY_DISABLED.code();
    private static final String DISABLED_MESSAGE =
            "This broker uses no ACLs: its clients do not authenticate, or barnabas.security.authorization is off.";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /** Limit for the ACLs that one request deletes, as in Kafka. */
    private static final int DELETED_MAX = 10_000;

    private final AdminContext context;

    private AclHandlers(AdminContext context) {
        this.context = context;
    }

    static List<ApiHandler<?, ?>> create(AdminContext context) {
        AclHandlers acls = new AclHandlers(context);
        return List.of(
                new Handler<DescribeAclsRequestData, DescribeAclsResponseData>(ApiKeys.DESCRIBE_ACLS, acls::describe),
                new Handler<CreateAclsRequestData, CreateAclsResponseData>(ApiKeys.CREATE_ACLS, acls::create),
                new Handler<DeleteAclsRequestData, DeleteAclsResponseData>(ApiKeys.DELETE_ACLS, acls::delete));
    }

    private record Handler<Q extends ApiMessage, A extends ApiMessage>(
            ApiKeys api, BiConsumer<ApiRequest<Q>, Reply<A>> action) implements ApiHandler<Q, A> {
        @Override
        public void handle(ApiRequest<Q> request, Reply<A> reply) {
            action.accept(request, reply);
        }
    }

    private boolean isDisabled() {
        return context.authorization() == Authorizer.Mode.OFF;
    }

    private void describe(ApiRequest<DescribeAclsRequestData> request, Reply<DescribeAclsResponseData> reply) {
        DescribeAclsRequestData asked = request.body();
        if (isDisabled()) {
            reply.send(new DescribeAclsResponseData().setErrorCode(DISABLED).setErrorMessage(DISABLED_MESSAGE));
            return;
        }
        AclBindingFilter filter = toAclFilter(
                new ResourcePatternFilter(
                        ResourceType.fromCode(asked.resourceTypeFilter()),
                        asked.resourceNameFilter(),
                        PatternType.fromCode(asked.patternTypeFilter())),
                asked.principalFilter(),
                asked.hostFilter(),
                asked.operation(),
                asked.permissionType());
        Answers.send(
                context.awaitCurrentMetadata(),
                current -> new DescribeAclsResponseData()
                        .setResources(DescribeAclsResponse.aclsResources(
                                matching(filter).stream().map(Acl::binding).toList())),
                reply);
    }

    private static AclBindingFilter toAclFilter(
            ResourcePatternFilter resource, String principal, String host, byte operation, byte permission) {
        return new AclBindingFilter(
                resource,
                new AccessControlEntryFilter(
                        principal, host, AclOperation.fromCode(operation), AclPermissionType.fromCode(permission)));
    }

    private List<Acl> matching(AclBindingFilter filter) {
        return context.metadata().image().acls().all().stream()
                .filter(acl -> filter.matches(acl.binding()))
                .toList();
    }

    private void create(ApiRequest<CreateAclsRequestData> request, Reply<CreateAclsResponseData> reply) {
        CreateAclsRequestData asked = request.body();
        if (isDisabled()) {
            reply.send(new CreateAclsResponseData()
                    .setResults(asked.creations().stream()
                            .map(creation -> result(Outcome.refused(Errors.SECURITY_DISABLED, DISABLED_MESSAGE)))
                            .toList()));
            return;
        }
        List<AccessChange> changes = asked.creations().stream()
                .<AccessChange>map(creation -> new AccessChange.CreateAcl(acl(creation)))
                .toList();
        Answers.send(
                context.controllerFor(request).changeAccess(changes, TIMEOUT),
                outcomes -> new CreateAclsResponseData()
                        .setResults(outcomes.stream().map(AclHandlers::result).toList()),
                reply);
    }

    /** Kafka's class for rules throws if something is invalid. The controller refuses it with a reason. */
    private static Acl acl(AclCreation asked) {
        return new Acl(
                ResourceType.fromCode(asked.resourceType()),
                PatternType.fromCode(asked.resourcePatternType()),
                asked.resourceName(),
                asked.principal(),
                asked.host(),
                AclOperation.fromCode(asked.operation()),
                AclPermissionType.fromCode(asked.permissionType()));
    }

    private static AclCreationResult result(Outcome outcome) {
        return new AclCreationResult().setErrorCode(outcome.error().code()).setErrorMessage(outcome.message());
    }

    private void delete(ApiRequest<DeleteAclsRequestData> request, Reply<DeleteAclsResponseData> reply) {
        DeleteAclsRequestData asked = request.body();
        if (isDisabled()) {
            reply.send(new DeleteAclsResponseData()
                    .setFilterResults(asked.filters().stream()
                            .map(filter -> new DeleteAclsFilterResult()
                                    .setErrorCode(DISABLED)
                                    .setErrorMessage(DISABLED_MESSAGE))
                            .toList()));
            return;
        }
        Answers.send(
                context.awaitCurrentMetadata().thenCompose(current -> {
                    List<List<Acl>> found = new ArrayList<>();
                    List<AccessChange> changes = new ArrayList<>();
                    for (DeleteAclsFilter filter : asked.filters()) {
                        List<Acl> matches = matching(toAclFilter(filter));
                        found.add(matches);
                        matches.forEach(acl -> changes.add(new AccessChange.DeleteAcl(acl)));
                    }
                    return changes.size() > DELETED_MAX
                            ? CompletableFuture.completedFuture(tooManyResponse(asked))
                            : context.controllerFor(request)
                                    .changeAccess(changes, TIMEOUT)
                                    .thenApply(outcomes -> deletionResponse(found, outcomes));
                }),
                response -> response,
                reply);
    }

    private static AclBindingFilter toAclFilter(DeleteAclsFilter asked) {
        return toAclFilter(
                new ResourcePatternFilter(
                        ResourceType.fromCode(asked.resourceTypeFilter()),
                        asked.resourceNameFilter(),
                        PatternType.fromCode(asked.patternTypeFilter())),
                asked.principalFilter(),
                asked.hostFilter(),
                asked.operation(),
                asked.permissionType());
    }

    private static DeleteAclsResponseData tooManyResponse(DeleteAclsRequestData asked) {
        return new DeleteAclsResponseData()
                .setFilterResults(asked.filters().stream()
                        .map(filter -> new DeleteAclsFilterResult()
                                .setErrorCode(Errors.INVALID_REQUEST.code())
                                .setErrorMessage("One request can delete at most " + DELETED_MAX + " ACLs."))
                        .toList());
    }

    private static DeleteAclsResponseData deletionResponse(List<List<Acl>> found, List<Outcome> outcomes) {
        DeleteAclsResponseData response = new DeleteAclsResponseData();
        int next = 0;
        for (List<Acl> matches : found) {
            DeleteAclsFilterResult result = new DeleteAclsFilterResult().setErrorMessage(null);
            for (Acl acl : matches) {
                Outcome outcome = outcomes.get(next++);
                result.matchingAcls()
                        .add(DeleteAclsResponse.matchingAcl(
                                acl.binding(), new ApiError(outcome.error(), outcome.message())));
            }
            response.filterResults().add(result);
        }
        return response;
    }
}
