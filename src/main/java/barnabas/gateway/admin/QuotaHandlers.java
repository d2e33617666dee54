package barnabas.gateway.admin;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.metadata.AccessChange;
import barnabas.metadata.QuotaRules;
import barnabas.model.Outcome;
import barnabas.quota.QuotaEntity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Handle the requests that list and change quotas (KIP-546). */
final class QuotaHandlers {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private QuotaHandlers() {}

    static List<ApiHandler<?, ?>> create(AdminContext context) {
        return List.of(new Describe(context), new Alter(context));
    }

    private record Describe(AdminContext context)
            implements ApiHandler<DescribeClientQuotasRequestData, DescribeClientQuotasResponseData> {
        @Override
        public ApiKeys api() {
            return ApiKeys.DESCRIBE_CLIENT_QUOTAS;
        }

        @Override
        public void handle(
                ApiRequest<DescribeClientQuotasRequestData> request, Reply<DescribeClientQuotasResponseData> reply) {
            Outcome valid = QuotaFilter.validate(request.body());
            if (!valid.succeeded()) {
                reply.send(new DescribeClientQuotasResponseData()
                        .setErrorCode(valid.error().code())
                        .setErrorMessage(valid.message())
                        .setEntries(null));
                return;
            }
            QuotaFilter filter = new QuotaFilter(request.body());
            Answers.send(
                    context.awaitCurrentMetadata(),
                    current -> filter.matching(context.metadata().image().quotas()),
                    reply);
        }
    }

    private record Alter(AdminContext context)
            implements ApiHandler<AlterClientQuotasRequestData, AlterClientQuotasResponseData> {
        /** One entry of the request: what it asks for, or why it is refused. */
        private record Entry(
                AlterClientQuotasRequestData.EntryData asked, AccessChange.@Nullable SetQuotas change, Outcome form) {}

        @Override
        public ApiKeys api() {
            return ApiKeys.ALTER_CLIENT_QUOTAS;
        }

        @Override
        public void handle(
                ApiRequest<AlterClientQuotasRequestData> request, Reply<AlterClientQuotasResponseData> reply) {
            List<Entry> entries =
                    request.body().entries().stream().map(Alter::read).toList();
            Set<Object> repeated = Repeats.in(entries.stream()
                    .<Object>map(
                            entry -> Map.copyOf(QuotaNames.byType(entry.asked().entity())))
                    .toList());
            List<AccessChange> changes = new ArrayList<>();
            List<Outcome> forms = new ArrayList<>();
            for (Entry entry : entries) {
                boolean twice =
                        repeated.contains(QuotaNames.byType(entry.asked().entity()));
                Outcome validation = twice
                        ? Outcome.refused(Errors.INVALID_REQUEST, "The request names this entity more than once.")
                        : entry.form();
                forms.add(validation);
                if (validation.succeeded() && !request.body().validateOnly() && entry.change() != null) {
                    changes.add(entry.change());
                }
            }
            Answers.send(
                    context.controllerFor(request).changeAccess(changes, TIMEOUT),
                    outcomes -> {
                        AlterClientQuotasResponseData response = new AlterClientQuotasResponseData();
                        int next = 0;
                        for (int i = 0; i < entries.size(); i++) {
                            boolean asked =
                                    forms.get(i).succeeded() && !request.body().validateOnly();
                            response.entries()
                                    .add(result(entries.get(i).asked(), asked ? outcomes.get(next++) : forms.get(i)));
                        }
                        return response;
                    },
                    reply);
        }

        private static Entry read(AlterClientQuotasRequestData.EntryData asked) {
            Map<String, @Nullable Double> limits = new HashMap<>();
            for (OpData op : asked.ops()) {
                if (limits.containsKey(op.key())) {
                    return new Entry(
                            asked,
                            null,
                            Outcome.refused(
                                    Errors.INVALID_REQUEST,
                                    "The request changes the quota " + op.key() + " more than once."));
                }
                limits.put(op.key(), op.remove() ? null : op.value());
            }
            Outcome valid = QuotaNames.validate(asked.entity());
            if (!valid.succeeded()) {
                return new Entry(asked, null, valid);
            }
            QuotaEntity entity = QuotaNames.read(asked.entity());
            AccessChange.SetQuotas change = new AccessChange.SetQuotas(entity, limits);
            return new Entry(asked, change, QuotaRules.validate(change));
        }

        private static AlterClientQuotasResponseData.EntryData result(
                AlterClientQuotasRequestData.EntryData asked, Outcome outcome) {
            return new AlterClientQuotasResponseData.EntryData()
                    .setErrorCode(outcome.error().code())
                    .setErrorMessage(outcome.message())
                    .setEntity(asked.entity().stream()
                            .map(part -> new AlterClientQuotasResponseData.EntityData()
                                    .setEntityType(part.entityType())
                                    .setEntityName(part.entityName()))
                            .toList());
        }
    }
}
