package barnabas.metadata;

import barnabas.metadata.MetadataRecord.PartitionReassigned;
import barnabas.model.BrokerId;
import barnabas.model.Eras;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that a partition is to have, the preferred leader first. The metadata contain neither the leader, which
 * the replicas elect, nor the voters, which the partition's own log names (rule M4). While replicas move,
 * {@code replicas} has first those that stay or are added, in their order, and then those that are removed, as in Kafka
 * (KIP-455).
 *
 * @param founders the voters when the partition was created (rules L3, M1). They change only with the era of a
 *     mirrored partition (rule Y5)
 * @param adding those of {@code replicas} that were not there before the move began
 * @param removing those of {@code replicas} that are removed once the others have been added. One that is also in
 *     {@code adding} belonged to a target that was given up
 * @param epoch how often the replicas have been changed. A report about one epoch is void in the next
 * @param reason why the balancer moves the replicas; null if no move is under way, or if it is an operator's
 * @param manual whether an operator has placed the replicas, so that the balancer leaves them alone (rule W3)
 * @param placement where the operator has placed them, once the balancer has had to change that; otherwise empty
 * @param firstEpochOfEra the first epoch of the newest era, whose voters are the {@code founders} (rule Y1); 0 unless a mirror has
 *     created the partition
 */
public record PartitionImage(
        int partition,
        List<BrokerId> replicas,
        List<Founder> founders,
        List<BrokerId> adding,
        List<BrokerId> removing,
        int epoch,
        @Nullable MoveReason reason,
        boolean manual,
        List<BrokerId> placement,
        int firstEpochOfEra) {
    /**
     * An initial voter of the partition.
     *
     * @param directory id of the broker's data directory at that time, zero if it was not known
     */
    public record Founder(BrokerId broker, Uuid directory) {}

    public PartitionImage {
        replicas = List.copyOf(replicas);
        founders = List.copyOf(founders);
        adding = List.copyOf(adding);
        removing = List.copyOf(removing);
        placement = List.copyOf(placement);
        if (!replicas.containsAll(adding) || !replicas.containsAll(removing)) {
            throw new IllegalArgumentException("replicas=" + replicas + " adding=" + adding + " removing=" + removing);
        }
    }

    /** A partition without the fields of feature levels 3 to 5. */
    public PartitionImage(
            int partition,
            List<BrokerId> replicas,
            List<Founder> founders,
            List<BrokerId> adding,
            List<BrokerId> removing,
            int epoch) {
        this(partition, replicas, founders, adding, removing, epoch, null, false, List.of(), 0);
    }

    /** A new partition with these replicas and their data directories, as in Kafka's PartitionRegistration. */
    public PartitionImage(int partition, List<BrokerId> replicas, List<Uuid> directories) {
        this(partition, replicas, founders(replicas, directories), List.of(), List.of(), 0);
    }

    /** A new partition whose data directories are not known. */
    public PartitionImage(int partition, List<BrokerId> replicas) {
        this(
                partition,
                replicas,
                replicas.stream().map(broker -> Uuid.ZERO_UUID).toList());
    }

    /**
     * A new partition on the current data directories of {@code brokers}, which must include the brokers of all
     * replicas.
     */
    static PartitionImage on(
            Map<BrokerId, BrokerImage> brokers, int partition, List<BrokerId> replicas, boolean manual) {
        List<Uuid> directories = replicas.stream()
                .map(replica -> {
                    BrokerImage broker = brokers.get(replica);
                    if (broker == null) {
                        throw new IllegalArgumentException("broker=" + replica + " is not registered");
                    }
                    return broker.directory();
                })
                .toList();
        return new PartitionImage(
                partition,
                replicas,
                founders(replicas, directories),
                List.of(),
                List.of(),
                0,
                null,
                manual,
                List.of(),
                0);
    }

    private static List<Founder> founders(List<BrokerId> replicas, List<Uuid> directories) {
        if (directories.size() != replicas.size()) {
            throw new IllegalArgumentException("replicas=" + replicas + " directories=" + directories);
        }
        return IntStream.range(0, replicas.size())
                .mapToObj(i -> new Founder(replicas.get(i), directories.get(i)))
                .toList();
    }

    /** Whether replicas are being moved. */
    public boolean isMoving() {
        return !adding.isEmpty() || !removing.isEmpty();
    }

    /** The replicas that the partition is to have when the move has ended, the preferred leader first. */
    public List<BrokerId> target() {
        return without(removing);
    }

    /** The replicas that the partition had before the move began. It gets them again if the move is cancelled. */
    public List<BrokerId> original() {
        if (reason != null && adding.size() == 1 && removing.size() == 1 && !adding.equals(removing)) {
            // The balancer has put the new replica in the place of the old one (rule W13).
            return target().stream()
                    .map(replica -> adding.contains(replica) ? removing.get(0) : replica)
                    .toList();
        }
        return without(adding);
    }

    /** Whether the balancer has chosen this broker for a replica, so that it may also choose another (rule W3). */
    public boolean isChosenByBalancer(BrokerId replica) {
        return !manual || (!placement.isEmpty() && !placement.contains(replica));
    }

    private List<BrokerId> without(List<BrokerId> some) {
        if (some.isEmpty()) {
            return replicas;
        }
        List<BrokerId> others = new ArrayList<>(replicas);
        others.removeAll(some);
        return others;
    }

    /**
     * The record that gives this partition another target. It keeps the replicas that are to be removed in the list,
     * because they may have data. They are dropped only after the partition's log has removed them from the membership.
     *
     * @param why the balancer's reason. A mere change of the order is over at once, and keeps none
     */
    PartitionReassigned towards(
            Uuid topicId,
            List<BrokerId> target,
            @Nullable MoveReason why,
            boolean isManual,
            List<BrokerId> nextPlacement) {
        List<BrokerId> leaving = without(target);
        List<BrokerId> all = new ArrayList<>(target);
        all.addAll(leaving);
        List<BrokerId> joining = new ArrayList<>(all);
        joining.removeAll(original());
        boolean moves = !joining.isEmpty() || !leaving.isEmpty();
        return new PartitionReassigned(
                topicId, partition, all, joining, leaving, moves ? why : null, isManual, nextPlacement);
    }

    PartitionImage withReassignment(PartitionReassigned moved) {
        return new PartitionImage(
                partition,
                moved.replicas(),
                founders,
                moved.adding(),
                moved.removing(),
                epoch + 1,
                moved.reason(),
                moved.manual(),
                moved.placement(),
                firstEpochOfEra);
    }

    /** Whether the partition is a copy that is not promoted yet. */
    public boolean isMirrored() {
        return Eras.isMirrored(firstEpochOfEra);
    }

    PartitionImage inEra(int firstEpoch) {
        return inEra(firstEpoch, founders);
    }

    PartitionImage inEra(int firstEpoch, List<Founder> voters) {
        return new PartitionImage(
                partition, replicas, voters, adding, removing, epoch, reason, manual, placement, firstEpoch);
    }
}
