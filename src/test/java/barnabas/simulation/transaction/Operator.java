package barnabas.simulation.transaction;

import barnabas.log.producer.ProducerStates.Active;
import barnabas.simulation.World;
import barnabas.transaction.EndRequest;

/**
 * Ends transactions with {@code kafka-transactions abort}, while their coordinator is about to do so too. These requests
 * name neither a transaction nor a leader epoch, so only the epochs of producer and coordinator protect later
 * transactions.
 */
final class Operator {
    private Operator() {}

    static void abort(EndRequest decided, Partition partition, World world) {
        Active producer = partition.producers().find(decided.producerId());
        if (producer == null || producer.transactionStart() < 0) {
            return;
        }
        EndRequest abort = new EndRequest(
                decided.producerId(),
                producer.epoch(),
                false,
                Math.max(0, producer.coordinatorEpoch()),
                false,
                EndRequest.UNKNOWN,
                EndRequest.UNKNOWN);
        world.after(world.between(1, 5000), () -> {
            Active now = partition.producers().find(decided.producerId());
            // With the older protocol, nothing protects the next transaction before a later coordinator has ended one.
            boolean isProtected =
                    decided.raisesEpoch() || (now != null && now.coordinatorEpoch() > abort.coordinatorEpoch());
            if (isProtected) {
                partition.end(abort, ignored -> {});
            }
        });
    }
}
