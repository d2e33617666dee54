package barnabas.gateway.admin;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.metadata.ConfigChanges;
import barnabas.metadata.ConfigChanges.Change;
import barnabas.metadata.ConfigChanges.Op;
import barnabas.model.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Handles IncrementalAlterConfigs (KIP-339): sets or resets single settings, and adds to lists or removes from them. It
 * also changes log levels of this broker (KIP-412).
 */
final class IncrementalAlterConfigsHandler
        implements ApiHandler<IncrementalAlterConfigsRequestData, IncrementalAlterConfigsResponseData> {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final AdminContext context;
    private final BrokerLoggers loggers;

    IncrementalAlterConfigsHandler(AdminContext context, BrokerLoggers loggers) {
        this.context = context;
        this.loggers = loggers;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.INCREMENTAL_ALTER_CONFIGS;
    }

    @Override
    public void handle(
            ApiRequest<IncrementalAlterConfigsRequestData> request, Reply<IncrementalAlterConfigsResponseData> reply) {
        IncrementalAlterConfigsResponseData response = new IncrementalAlterConfigsResponseData();
        List<AlterConfigsResource> asked = new ArrayList<>();
        List<ConfigChanges> changes = new ArrayList<>();
        Set<ConfigTargets.Name> repeated = Repeats.in(request.body().resources().stream()
                .map(IncrementalAlterConfigsHandler::name)
                .toList());
        for (AlterConfigsResource resource : request.body().resources()) {
            ConfigChanges.Target target = ConfigTargets.of(resource.resourceType());
            Outcome validation = validateForm(resource);
            if (repeated.contains(name(resource))) {
                response.responses().add(result(resource, ConfigTargets.REPEATED));
            } else if (resource.resourceType() == ConfigResource.Type.BROKER_LOGGER.id()) {
                response.responses()
                        .add(result(
                                resource,
                                loggers.alter(
                                        resource, request.body().validateOnly(), request.changes(context.auditLog()))));
            } else if (target == null || !validation.succeeded()) {
                response.responses().add(result(resource, validation));
            } else {
                asked.add(resource);
                changes.add(new ConfigChanges(target, resource.resourceName(), changes(resource), false));
            }
        }
        if (changes.isEmpty()) {
            reply.send(response);
            return;
        }
        Answers.send(
                context.controllerFor(request)
                        .changeConfigs(changes, request.body().validateOnly(), TIMEOUT),
                outcomes -> {
                    for (int i = 0; i < asked.size(); i++) {
                        response.responses().add(result(asked.get(i), outcomes.get(i)));
                    }
                    return response;
                },
                reply);
    }

    private static ConfigTargets.Name name(AlterConfigsResource resource) {
        return new ConfigTargets.Name(resource.resourceType(), resource.resourceName());
    }

    private static Outcome validateForm(AlterConfigsResource resource) {
        if (ConfigTargets.of(resource.resourceType()) == null) {
            return Outcome.refused(Errors.INVALID_REQUEST, ConfigTargets.unsupported(resource.resourceType()));
        }
        for (AlterableConfig config : resource.configs()) {
            if (OpType.forId(config.configOperation()) == null) {
                return Outcome.refused(
                        Errors.INVALID_REQUEST,
                        "There is no operation " + config.configOperation() + ", which the request has for "
                                + config.name() + ".");
            }
        }
        return Outcome.DONE;
    }

    private static List<Change> changes(AlterConfigsResource resource) {
        return resource.configs().stream()
                .map(config -> new Change(config.name(), op(OpType.forId(config.configOperation())), config.value()))
                .toList();
    }

    private static Op op(OpType type) {
        return switch (type) {
            case SET -> Op.SET;
            case DELETE -> Op.DELETE;
            case APPEND -> Op.APPEND;
            case SUBTRACT -> Op.SUBTRACT;
        };
    }

    private static AlterConfigsResourceResponse result(AlterConfigsResource resource, Outcome outcome) {
        return new AlterConfigsResourceResponse()
                .setResourceType(resource.resourceType())
                .setResourceName(resource.resourceName())
                .setErrorCode(outcome.error().code())
                .setErrorMessage(outcome.message());
    }
}
