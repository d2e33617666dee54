package barnabas.gateway.permissions;

import barnabas.gateway.Admission;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.ErrorResponses;
import barnabas.gateway.Guard;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Decides separately about each part of a request, such as its topics. The refused parts do not reach the handler, and
 * the response says so of each.
 *
 * @param parts the parts of a request, a collection that can be changed
 * @param results the same of a response that consists of errors
 * @param add adds results to the handler's response
 */
record PartsGuard<Q extends ApiMessage, A extends ApiMessage, P, R>(
        ApiKeys api,
        Function<Q, Collection<P>> parts,
        Function<A, Collection<R>> results,
        BiConsumer<A, List<R>> add,
        Refusal<Q, P> refusal)
        implements Guard<Q, A> {
    /** Says why a part is refused; NONE if it is not. */
    interface Refusal<Q extends ApiMessage, P> {
        Errors of(ApiRequest<Q> request, P part);
    }

    @Override
    public Admission<A> admit(ApiRequest<Q> request) {
        List<R> refused = removeRefused(request);
        return refused.isEmpty()
                ? new Admission.Granted<>()
                : new Admission.Amended<>(response -> add.accept(response, refused));
    }

    /** Removes the refused parts from the request, and returns what the response says of them. */
    List<R> removeRefused(ApiRequest<Q> request) {
        List<Errors> errors = errors(request);
        if (errors == null) {
            return List.of();
        }
        List<P> granted = new ArrayList<>();
        List<R> refused = new ArrayList<>();
        Iterator<Errors> next = errors.iterator();
        for (P part : drain(parts.apply(request.body()))) {
            Errors error = next.next();
            if (error == Errors.NONE) {
                granted.add(part);
            } else {
                refused.addAll(refusedWith(request, part, error));
            }
        }
        parts.apply(request.body()).addAll(granted);
        return refused;
    }

    /** One for each part, in their order; null if no part is refused. */
    private @Nullable List<Errors> errors(ApiRequest<Q> request) {
        List<Errors> errors = null;
        int granted = 0;
        for (P part : parts.apply(request.body())) {
            Errors error = refusal.of(request, part);
            if (errors == null && error == Errors.NONE) {
                granted++;
            } else {
                errors = errors == null ? new ArrayList<>(Collections.nCopies(granted, Errors.NONE)) : errors;
                errors.add(error);
            }
        }
        return errors;
    }

    /** Kafka creates the result, from a request that has only this part. */
    @SuppressWarnings("unchecked") // the response belongs to the same API
    private List<R> refusedWith(ApiRequest<Q> request, P part, Errors error) {
        parts.apply(request.body()).add(part);
        A response = (A) ErrorResponses.of(api, request.version(), request.body(), error.exception());
        drain(parts.apply(request.body()));
        return drain(results.apply(response));
    }

    /** Empties a collection. An element of Kafka's own collections must have left one before another takes it. */
    private static <E> List<E> drain(Collection<E> all) {
        List<E> taken = new ArrayList<>(all.size());
        for (Iterator<E> next = all.iterator(); next.hasNext(); ) {
            taken.add(next.next());
            next.remove();
        }
        return taken;
    }
}
