package barnabas.metadata;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * The partitions of a topic, immutable. They are kept in chunks, so that a change of one copies its chunk and shares
 * the others. Otherwise each of the thousands of moves in a large topic would copy all its partitions.
 */
final class PartitionList extends AbstractList<PartitionImage> implements RandomAccess {
    private static final int CHUNK = 256;

    private final PartitionImage[][] chunks;
    private final int size;

    private PartitionList(PartitionImage[][] chunks, int size) {
        this.chunks = chunks;
        this.size = size;
    }

    static PartitionList copyOf(List<PartitionImage> partitions) {
        if (partitions instanceof PartitionList same) {
            return same;
        }
        int size = partitions.size();
        PartitionImage[][] chunks = new PartitionImage[(size + CHUNK - 1) / CHUNK][];
        for (int i = 0; i < chunks.length; i++) {
            chunks[i] = partitions
                    .subList(i * CHUNK, Math.min(size, (i + 1) * CHUNK))
                    .toArray(PartitionImage[]::new);
        }
        return new PartitionList(chunks, size);
    }

    /** This list with another partition at an index. */
    PartitionList with(int index, PartitionImage partition) {
        Objects.checkIndex(index, size);
        PartitionImage[][] changed = chunks.clone();
        changed[index / CHUNK] = chunks[index / CHUNK].clone();
        changed[index / CHUNK][index % CHUNK] = partition;
        return new PartitionList(changed, size);
    }

    @Override
    public PartitionImage get(int index) {
        Objects.checkIndex(index, size);
        return chunks[index / CHUNK][index % CHUNK];
    }

    @Override
    public int size() {
        return size;
    }
}
