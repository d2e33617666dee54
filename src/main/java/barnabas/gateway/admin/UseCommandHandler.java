package barnabas.gateway.admin;

import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Refuses requests of Kafka's tools for which Barnabas has a command instead. The error message names the command. */
final class UseCommandHandler<Q extends ApiMessage, A extends ApiMessage> implements ApiHandler<Q, A> {
    private final ApiKeys api;
    private final Function<Q, A> refusal;

    private UseCommandHandler(ApiKeys api, Function<Q, A> refusal) {
        this.api = api;
        this.refusal = refusal;
    }

    static List<ApiHandler<?, ?>> all() {
        short refused = Errors.INVALID_REQUEST.code();
        return List.of(
                new UseCommandHandler<AddRaftVoterRequestData, AddRaftVoterResponseData>(
                        ApiKeys.ADD_RAFT_VOTER,
                        request -> new AddRaftVoterResponseData()
                                .setErrorCode(refused)
                                .setErrorMessage(
                                        "To add a voter, run: barnabas cluster voters add " + request.voterId())),
                new UseCommandHandler<RemoveRaftVoterRequestData, RemoveRaftVoterResponseData>(
                        ApiKeys.REMOVE_RAFT_VOTER,
                        request -> new RemoveRaftVoterResponseData()
                                .setErrorCode(refused)
                                .setErrorMessage("To remove a voter, run: barnabas cluster voters remove "
                                        + request.voterId())));
    }

    @Override
    public ApiKeys api() {
        return api;
    }

    @Override
    public void handle(ApiRequest<Q> request, Reply<A> reply) {
        reply.send(refusal.apply(request.body()));
    }
}
