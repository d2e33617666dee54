package barnabas.mirror;

import barnabas.metadata.NotCopied;
import barnabas.metadata.SourceContact;
import barnabas.metadata.StoredAccount;
import barnabas.metadata.TopicProblem;
import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * What the rounds of a mirror have found at its source. After a round that has failed, these are the last known figures.
 *
 * @param failure why the last round could not ask the source; null if it could
 * @param groups how many groups of the source had offsets in the mirrored topics at {@code answeredMs}
 * @param groupProblems a sentence for each group whose offsets or settings were not copied
 * @param groupsCopiedMs when the last round began that has copied the offsets of all groups that have not moved, or else when
 *     the first round began; {@link #NEVER} on brokers other than the controller's
 * @param answeredMs when the last round began that has not failed; 0 if there was none, and from a broker of release 0.3.0
 * @param ends those of the partitions whose leaders do not see the source now, as during a pause
 */
public record Findings(
        @Nullable String failure,
        List<TopicProblem> problems,
        int groups,
        List<String> groupProblems,
        long groupsCopiedMs,
        long answeredMs,
        List<SourceEnd> ends) {
    public static final long NEVER = -1;
    public static final Findings NONE = new Findings(null, List.of(), 0, List.of(), NEVER, 0, List.of());

    /** Where a partition of the source began and ended at a time of the wall clock. */
    public record SourceEnd(Uuid topicId, int partition, long start, long end, long seenMs) {}

    public Findings {
        ends = ends == null ? List.of() : ends;
    }

    public static Findings of(StoredAccount stored) {
        SourceContact contact = stored.contact();
        List<String> groups = new ArrayList<>(stored.notCopied().groups());
        if (stored.notCopied().omitted() > 0) {
            groups.add("further differences of topics and groups are not stored: "
                    + stored.notCopied().omitted());
        }
        return new Findings(
                contact.failure(),
                stored.notCopied().topics(),
                contact.groups(),
                groups,
                contact.groupsCopiedMs(),
                contact.answeredMs(),
                List.of());
    }

    /** Whether {@link #groups} was ever counted. A broker of release 0.3.0 names no time, but only it sends neither that nor a failure. */
    @JsonIgnore
    public boolean hasAnswered() {
        return answeredMs > 0 || (failure == null && groupsCopiedMs != NEVER);
    }

    public Findings withGroupsCopiedAt(long ms) {
        return new Findings(failure, problems, groups, groupProblems, ms, answeredMs, ends);
    }

    public Findings withProblems(List<TopicProblem> found) {
        return new Findings(failure, found, groups, groupProblems, groupsCopiedMs, answeredMs, ends);
    }

    public Findings withEnds(List<SourceEnd> seen) {
        return new Findings(failure, problems, groups, groupProblems, groupsCopiedMs, answeredMs, seen);
    }

    public Findings failed(String reason) {
        return new Findings(NotCopied.cut(reason), problems, groups, groupProblems, groupsCopiedMs, answeredMs, ends);
    }

    SourceContact contact() {
        return new SourceContact(failure, answeredMs, groups, groupsCopiedMs);
    }
}
