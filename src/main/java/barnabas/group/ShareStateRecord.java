package barnabas.group;

import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** One of the two records of a share partition (rule Q6). In a write, a base is always followed by its head. */
public sealed interface ShareStateRecord extends GroupRecord {
    TopicIdPartition partition();

    /** The ranges are null in a tombstone. */
    record Base(
            String group,
            TopicIdPartition partition,
            @Nullable ByteBuffer ranges) implements ShareStateRecord {}

    /** The state has no base, and is null in a tombstone. */
    record Head(
            String group,
            TopicIdPartition partition,
            @Nullable ShareState state) implements ShareStateRecord {}
}
