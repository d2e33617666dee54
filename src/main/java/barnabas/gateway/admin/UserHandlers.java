package barnabas.gateway.admin;

import barnabas.access.Credentials;
import barnabas.access.Users;
import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.metadata.AccessChange;
import barnabas.model.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** Handle the requests that list users, create them, change their passwords and delete them (KIP-554). */
final class UserHandlers {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private UserHandlers() {}

    /** @param configured the users of the configuration file; logins ignore what the cluster has stored for them */
    static List<ApiHandler<?, ?>> create(AdminContext context, Set<String> configured) {
        return List.of(new Describe(context, configured), new Alter(context, configured));
    }

    private static String configuredUserMessage(String user) {
        return "User '" + user + "' is defined by the setting barnabas.security.users: change or remove it in the"
                + " configuration of each broker, and restart them";
    }

    private record Describe(AdminContext context, Set<String> configured)
            implements ApiHandler<DescribeUserScramCredentialsRequestData, DescribeUserScramCredentialsResponseData> {
        @Override
        public ApiKeys api() {
            return ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS;
        }

        @Override
        public void handle(
                ApiRequest<DescribeUserScramCredentialsRequestData> request,
                Reply<DescribeUserScramCredentialsResponseData> reply) {
            List<UserName> asked = request.body().users();
            Answers.send(
                    context.awaitCurrentMetadata(),
                    current -> {
                        Users users = context.metadata().image().users();
                        Collection<String> names = asked == null || asked.isEmpty()
                                ? users.names()
                                : asked.stream().map(UserName::name).toList();
                        Set<String> repeated = Repeats.in(List.copyOf(names));
                        return new DescribeUserScramCredentialsResponseData()
                                .setResults(names.stream()
                                        .distinct()
                                        .map(name -> result(name, users, repeated.contains(name)))
                                        .toList());
                    },
                    reply);
        }

        private DescribeUserScramCredentialsResult result(String name, Users users, boolean repeated) {
            DescribeUserScramCredentialsResult result = new DescribeUserScramCredentialsResult().setUser(name);
            Map<ScramMechanism, ScramCredential> credentials = users.credentials(name);
            if (repeated) {
                return result.setErrorCode(Errors.DUPLICATE_RESOURCE.code())
                        .setErrorMessage("The request names the user '" + name + "' more than once.");
            }
            if (credentials.isEmpty()) {
                return result.setErrorCode(Errors.RESOURCE_NOT_FOUND.code())
                        .setErrorMessage(
                                configured.contains(name)
                                        ? configuredUserMessage(name)
                                        : "There is no user '" + name + "'");
            }
            // Always in the same order, because Kafka's Admin compares it.
            new TreeMap<>(credentials)
                    .forEach((mechanism, credential) -> result.credentialInfos()
                            .add(new CredentialInfo()
                                    .setMechanism(mechanism.type())
                                    .setIterations(credential.iterations())));
            return result;
        }
    }

    private record Alter(AdminContext context, Set<String> configured)
            implements ApiHandler<AlterUserScramCredentialsRequestData, AlterUserScramCredentialsResponseData> {
        @Override
        public ApiKeys api() {
            return ApiKeys.ALTER_USER_SCRAM_CREDENTIALS;
        }

        @Override
        public void handle(
                ApiRequest<AlterUserScramCredentialsRequestData> request,
                Reply<AlterUserScramCredentialsResponseData> reply) {
            Map<String, Outcome> refused = refused(request.body());
            List<String> users = new ArrayList<>();
            List<AccessChange> changes = new ArrayList<>();
            for (ScramCredentialDeletion deletion : request.body().deletions()) {
                if (!refused.containsKey(deletion.name())) {
                    users.add(deletion.name());
                    changes.add(
                            new AccessChange.DeleteCredential(deletion.name(), mechanismName(deletion.mechanism())));
                }
            }
            for (ScramCredentialUpsertion upsertion : request.body().upsertions()) {
                if (!refused.containsKey(upsertion.name())) {
                    users.add(upsertion.name());
                    changes.add(toChange(upsertion));
                }
            }
            Answers.send(
                    context.controllerFor(request).changeAccess(changes, TIMEOUT),
                    outcomes -> response(refused, users, outcomes),
                    reply);
        }

        /** The users for whom nothing is changed, so that no mechanism gets a new password without the others. */
        private Map<String, Outcome> refused(AlterUserScramCredentialsRequestData body) {
            Map<String, Outcome> refused = new LinkedHashMap<>();
            Stream.concat(
                            body.deletions().stream().map(ScramCredentialDeletion::name),
                            body.upsertions().stream().map(ScramCredentialUpsertion::name))
                    .filter(configured::contains)
                    .forEach(user ->
                            refused.put(user, Outcome.refused(Errors.POLICY_VIOLATION, configuredUserMessage(user))));
            repeated(body)
                    .forEach(user -> refused.putIfAbsent(
                            user,
                            Outcome.refused(
                                    Errors.DUPLICATE_RESOURCE, "The request changes this user more than once.")));
            for (ScramCredentialUpsertion upsertion : body.upsertions()) {
                Outcome valid = validate(upsertion);
                if (!valid.succeeded()) {
                    refused.putIfAbsent(upsertion.name(), valid);
                }
            }
            return refused;
        }

        /** One result for each user. Kafka's Admin reads only the first, so a success must not hide a failure. */
        private static AlterUserScramCredentialsResponseData response(
                Map<String, Outcome> refused, List<String> users, List<Outcome> outcomes) {
            Map<String, Outcome> all = new LinkedHashMap<>(refused);
            for (int i = 0; i < users.size(); i++) {
                all.merge(users.get(i), outcomes.get(i), (first, next) -> first.succeeded() ? next : first);
            }
            AlterUserScramCredentialsResponseData response = new AlterUserScramCredentialsResponseData();
            all.forEach((user, outcome) -> response.results().add(result(user, outcome)));
            return response;
        }

        private static Set<String> repeated(AlterUserScramCredentialsRequestData body) {
            List<List<Object>> named = new ArrayList<>();
            body.deletions().forEach(deletion -> named.add(List.of(deletion.name(), deletion.mechanism())));
            body.upsertions().forEach(upsertion -> named.add(List.of(upsertion.name(), upsertion.mechanism())));
            return Repeats.in(named).stream()
                    .map(credential -> credential.get(0).toString())
                    .collect(Collectors.toSet());
        }

        private static String mechanismName(byte mechanism) {
            return org.apache.kafka.clients.admin.ScramMechanism.fromType(mechanism)
                    .mechanismName();
        }

        private static Outcome validate(ScramCredentialUpsertion upsertion) {
            if (upsertion.name().isEmpty()) {
                return Outcome.refused(Errors.UNACCEPTABLE_CREDENTIAL, "The name of the user is empty.");
            }
            if (ScramMechanism.forMechanismName(mechanismName(upsertion.mechanism())) == null) {
                return Outcome.refused(
                        Errors.UNSUPPORTED_SASL_MECHANISM, "The mechanism is neither SCRAM-SHA-256 nor SCRAM-SHA-512.");
            }
            if (upsertion.iterations() < Credentials.ITERATIONS_MIN) {
                return Outcome.refused(Errors.UNACCEPTABLE_CREDENTIAL, "The mechanism needs more iterations.");
            }
            return upsertion.iterations() > Credentials.ITERATIONS_MAX
                    ? Outcome.refused(Errors.UNACCEPTABLE_CREDENTIAL, "The mechanism allows fewer iterations.")
                    : Outcome.DONE;
        }

        /** Only what nobody can authenticate with leaves this broker. */
        private static AccessChange toChange(ScramCredentialUpsertion upsertion) {
            ScramMechanism mechanism = ScramMechanism.forMechanismName(mechanismName(upsertion.mechanism()));
            return new AccessChange.SetCredential(
                    upsertion.name(),
                    mechanism.mechanismName(),
                    Credentials.write(Credentials.of(
                            mechanism, upsertion.salt(), upsertion.saltedPassword(), upsertion.iterations())));
        }

        private static AlterUserScramCredentialsResult result(String user, Outcome outcome) {
            return new AlterUserScramCredentialsResult()
                    .setUser(user)
                    .setErrorCode(outcome.error().code())
                    .setErrorMessage(outcome.message());
        }
    }
}
