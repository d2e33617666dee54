package barnabas.metadata;

import barnabas.model.BrokerId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that a client wants for a partition (KIP-455).
 *
 * @param replicas the preferred leader first. Null cancels the move that is under way, and returns to the replicas
 *     before it
 */
public record Reassignment(
        String topic, int partition, @Nullable List<BrokerId> replicas) {
    public Reassignment {
        replicas = replicas == null ? null : List.copyOf(replicas);
    }
}
