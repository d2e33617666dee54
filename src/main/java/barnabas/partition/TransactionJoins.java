package barnabas.partition;

import barnabas.log.producer.ProducerStates;
import barnabas.log.producer.ProducerStates.Accepted;
import barnabas.log.producer.ProducerStates.Active;
import barnabas.log.producer.ProducerStates.Check;
import barnabas.log.producer.ProducerStates.Rejected;
import barnabas.model.PartitionId;
import barnabas.partition.TransactionPermissions.Granted;
import barnabas.partition.TransactionPermissions.Outcome;
import barnabas.records.BatchHeader;
import barnabas.transaction.JoinRequest;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Asks the coordinator of a transaction BEFORE its first batch is appended (rule X20). Meanwhile, the batches of this
 * producer are held, and those of others go on. Used by the replica's actor only.
 */
final class TransactionJoins {
    /** Asks a coordinator. Its answer goes to {@link #joined}, with the ticket. */
    @FunctionalInterface
    interface JoinSender {
        void ask(JoinRequest join, long ticket);
    }

    private final PartitionId partition;
    private final ClientRequests requests;
    private final JoinSender questions;
    private final TransactionPermissions permissions = new TransactionPermissions();

    TransactionJoins(PartitionId partition, ClientRequests requests, JoinSender questions) {
        this.partition = partition;
        this.requests = requests;
        this.questions = questions;
    }

    TransactionPermissions permissions() {
        return permissions;
    }

    /**
     * Checks a transactional batch that follows its producer's last one.
     *
     * @return null if the coordinator had to be asked. Then the batch must be held
     */
    @Nullable Check check(Produce request, TransactionalSender by, ProducerStates producers) {
        BatchHeader header = request.header();
        Active known = producers.find(header.producerId());
        if (known != null && known.transactionStart() >= 0 && known.epoch() == header.producerEpoch()) {
            return Accepted.ACCEPTED;
        }
        Granted permission = permissions.find(header.producerId(), header.producerEpoch());
        if (permission == null) {
            ask(header, by);
            return null;
        }
        if (known == null && by.addsPartitions() && header.baseSequence() != 0) {
            // Rule X21: this is not the first batch, which may still arrive.
            return new Rejected(
                    Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
                    "producerId=" + header.producerId() + " begins a transaction with sequence="
                            + header.baseSequence());
        }
        return Accepted.ACCEPTED;
    }

    private void ask(BatchHeader header, TransactionalSender by) {
        long ticket = permissions.ask(header.producerId(), header.producerEpoch());
        JoinRequest join = new JoinRequest(
                by.transactionalId(),
                header.producerId(),
                header.producerEpoch(),
                partition.topicPartition(),
                partition.topicId(),
                by.addsPartitions());
        questions.ask(join, ticket);
    }

    /** A coordinator has answered. The producer's batches are judged again, because its state may have changed. */
    void joined(RaftCommand.Joined joined) {
        JoinRequest join = joined.request();
        Outcome outcome = permissions.answered(join.producerId(), joined.ticket(), joined.answer());
        if (outcome == Outcome.IGNORED) {
            return;
        }
        if (outcome == Outcome.REFUSED) {
            requests.refuseTransaction(
                    join.producerId(),
                    join.producerEpoch(),
                    joined.answer().error(),
                    "the coordinator of transactional.id=" + join.transactionalId()
                            + " has not confirmed that the partition belongs to the transaction");
        } else {
            requests.release(join.producerId());
        }
    }
}
