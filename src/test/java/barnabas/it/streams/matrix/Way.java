package barnabas.it.streams.matrix;

import java.util.EnumSet;
import java.util.Set;

/** The ways to commit offsets or to write results. {@link Sinks} builds them. */
enum Way {
    IGNORE,
    PLAIN_SINK,
    FLEXI_FLOW,
    SEND_PRODUCER,

    COMMITTER_SINK,
    COMMITTER_FLOW,
    COMMITTER_BATCH_FLOW,
    COMMIT_EACH,
    COMMIT_BATCHES,
    COMMITTABLE_SINK,
    FLEXI_FLOW_AND_COMMITTER,
    SEND_PRODUCER_AND_COMMITTER,

    COMMITTER_SINK_WITH_CONTEXT,
    COMMITTER_FLOW_WITH_CONTEXT,
    COMMITTABLE_SINK_WITH_CONTEXT,
    FLOW_WITH_CONTEXT_AND_COMMITTER,

    TRANSACTIONAL_SINK,
    TRANSACTIONAL_FLOW;

    static Set<Way> fitting(Reader reader) {
        if (reader == Reader.WITH_OFFSET_CONTEXT) {
            return EnumSet.range(COMMITTER_SINK_WITH_CONTEXT, FLOW_WITH_CONTEXT_AND_COMMITTER);
        }
        return switch (reader.promise) {
            case AT_LEAST_ONCE -> EnumSet.range(COMMITTER_SINK, SEND_PRODUCER_AND_COMMITTER);
            case EXACTLY_ONCE -> EnumSet.of(TRANSACTIONAL_SINK, TRANSACTIONAL_FLOW);
            default -> EnumSet.range(reader == Reader.LIST ? PLAIN_SINK : IGNORE, SEND_PRODUCER);
        };
    }

    boolean writes() {
        return switch (this) {
            case IGNORE,
                    COMMITTER_SINK,
                    COMMITTER_FLOW,
                    COMMITTER_BATCH_FLOW,
                    COMMIT_EACH,
                    COMMIT_BATCHES,
                    COMMITTER_SINK_WITH_CONTEXT,
                    COMMITTER_FLOW_WITH_CONTEXT -> false;
            default -> true;
        };
    }

    /** Whether the program has a stage of its own behind the client's last one. */
    boolean endsWithAFlow() {
        return EnumSet.of(
                        FLEXI_FLOW,
                        COMMITTER_FLOW,
                        COMMITTER_BATCH_FLOW,
                        COMMITTER_FLOW_WITH_CONTEXT,
                        TRANSACTIONAL_FLOW)
                .contains(this);
    }
}
