package barnabas.queue;

import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/** What a member says about the records at consecutive offsets. */
public record Acknowledgement(long first, long last, Type type) {
    /** In the order of their numbers in Kafka's protocol. */
    public enum Type {
        GAP,
        ACCEPT,
        RELEASE,
        REJECT,
        RENEW
    }

    /**
     * A range of a request, unchecked.
     *
     * @param types one for all offsets, or one for each
     */
    public record Batch(long first, long last, List<Byte> types) {}

    private static final List<Type> TYPES = List.of(Type.values());

    /** Checks the form of a partition's acknowledgements (rule Q16). */
    static Outcome validate(List<Batch> batches, boolean mayRenew) {
        long previous = -1;
        for (Batch batch : batches) {
            if (batch.first() <= previous || batch.last() < batch.first()) {
                return invalid(batch, "are negative, or not in ascending order");
            }
            int types = batch.types().size();
            if (types == 0 || (types > 1 && types - 1 != batch.last() - batch.first())) {
                return invalid(batch, "have " + types + " types, but need one for all or one for each");
            }
            for (byte type : batch.types()) {
                if (type < 0 || type >= TYPES.size()) {
                    return invalid(batch, "have the unknown type " + type);
                }
                if (TYPES.get(type) == Type.RENEW && !mayRenew) {
                    return invalid(batch, "have a renewal, but the request does not set IsRenewAck");
                }
            }
            previous = batch.last();
        }
        return Outcome.DONE;
    }

    private static Outcome invalid(Batch batch, String reason) {
        return Outcome.refused(
                Errors.INVALID_REQUEST,
                "The acknowledged offsets " + batch.first() + " to " + batch.last() + " " + reason + ".");
    }

    /** The content of valid batches. Neighbours of the same type are joined. */
    static List<Acknowledgement> of(List<Batch> batches) {
        List<Acknowledgement> all = new ArrayList<>();
        for (Batch batch : batches) {
            List<Byte> types = batch.types();
            int from = 0;
            for (int next = 1; next <= types.size(); next++) {
                if (next == types.size() || !types.get(next).equals(types.get(from))) {
                    long last = next == types.size() ? batch.last() : batch.first() + next - 1;
                    all.add(new Acknowledgement(batch.first() + from, last, TYPES.get(types.get(from))));
                    from = next;
                }
            }
        }
        return all;
    }

    /** Leaves out the offsets below the start offset, which are finished already (rule Q16). */
    static List<Acknowledgement> skipBelow(long startOffset, List<Acknowledgement> all) {
        return all.stream()
                .filter(each -> each.last >= startOffset)
                .map(each -> new Acknowledgement(Math.max(each.first, startOffset), each.last, each.type))
                .toList();
    }
}
