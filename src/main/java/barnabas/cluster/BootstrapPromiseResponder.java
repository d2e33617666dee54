package barnabas.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.cluster.BootstrapPromise.Reply;
import barnabas.cluster.BootstrapPromise.Request;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers brokers that ask this one for a promise, see {@link BootstrapPromise}. The actor's name and the messages are
 * those of the first release, so that brokers of both versions can form a cluster together. A broker of the first
 * release neither sends nor reads the newer fields.
 */
final class BootstrapPromiseResponder {
    /**
     * The request for a promise.
     *
     * @param node the address of the broker that wants to begin the cluster
     * @param round 0 from the first release
     */
    record Ask(String node, ActorRef<Answer> replyTo, long round) {
        static Ask of(Request request, ActorRef<Answer> replyTo) {
            return new Ask(request.candidate(), replyTo, request.round());
        }
    }

    /**
     * The response.
     *
     * @param leavesIt whether the requesting broker gets the promise
     * @param round 0 from the first release; {@code present} and {@code members} are null then
     */
    record Answer(
            boolean leavesIt,
            long round,
            @Nullable List<String> present,
            @Nullable List<String> members) {
        private static Answer of(Reply reply) {
            return new Answer(
                    reply.promised(), reply.round(), List.copyOf(reply.present()), List.copyOf(reply.members()));
        }

        Reply reply() {
            return new Reply(leavesIt, round, set(present), set(members));
        }

        private static Set<String> set(@Nullable List<String> nodes) {
            return nodes == null ? Set.of() : Set.copyOf(nodes);
        }
    }

    static final String NAME = "precedence";

    private BootstrapPromiseResponder() {}

    /** @param cluster the members of this broker's cluster that it can reach */
    static Behavior<Ask> create(BootstrapPromise promise, Supplier<Set<String>> cluster, LongSupplier clockMs) {
        return Behaviors.receiveMessage(ask -> {
            ask.replyTo().tell(answer(ask, promise, cluster.get(), clockMs.getAsLong()));
            return Behaviors.same();
        });
    }

    private static Answer answer(Ask ask, BootstrapPromise promise, Set<String> cluster, long nowMs) {
        return ask.round() == 0
                ? new Answer(promise.onFirstReleaseRequest(ask.node(), cluster, nowMs), 0, null, null)
                : Answer.of(promise.onRequest(new Request(ask.round(), ask.node()), cluster, nowMs));
    }
}
