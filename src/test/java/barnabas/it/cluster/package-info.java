/**
 * Tests with clusters of real processes, of Barnabas and of Apache Kafka. Faults affect the brokers and the network,
 * while the history of the clients is checked. Proxies between brokers and clients can hold or delay the data.
 *
 * <p>{@code FaultsIT}, {@code TransactionFaultsIT} and {@code GroupFaultsIT} kill, pause, wipe and cut off brokers
 * while Kafka's clients work. A checker compares all that the clients saw ({@code Anomaly}). Beside busy partitions
 * there are empty, idle and emptied ones, whose consumers check for truncation or reset to {@code latest}. Beside
 * transactions, DeleteRecords and a retention of seconds delete records.
 *
 * <p>While a fault leaves a majority, {@code Availability} demands that each client works again within the time of
 * {@code Fault.Stall}, counted from the fault's beginning, or from the end of a killed process. That includes producers
 * and consumers with one partition and default timeouts. If a machine has vanished, a client that no signal reaches may
 * also wait for its request timeout. Some clients may wait longer in any fault:
 *
 * <ul>
 *   <li>a group, share group or transactional producer that only the fault disturbs: 3 s, because the next coordinator
 *       loads its state
 *   <li>a group or share group whose members leave or crash: a session plus 3 s, because the partitions wait for the
 *       lost member
 *   <li>clients that abandon transactions, or read behind those: 5 s, because such a transaction ends with its timeout
 * </ul>
 *
 * <p>A broker that restarts although no fault has touched it is an anomaly too. After such an anomaly, a run adds no
 * more faults. {@code NetworkFaultsIT} has the cuts that must last longer than CI's random faults.
 *
 * <p>Brokers that start use up a small machine's processors. So {@code FaultsIT} has a light load, and a kill waits
 * until the preferred replicas lead and the clients work without delay. Its second soak has five times the load, and
 * neither this wait nor limits on stalls. {@code QueueFaultsIT} waits for its clients after each kill.
 *
 * <p>{@code QueueFaultsIT} has the faults of {@code GroupFaultsIT}, for leaders and for the coordinator in turn. The
 * members of three share groups accept, release, reject, stall and crash, with and without order per key, back-off,
 * delays and dead letters. {@code QueueHistory} checks that no record comes again after its confirmed end (QI1), is
 * lost (QI2), overtakes another of its key (QI5), comes early, has its last delivery beside another (QI9), or dies
 * without a trace (QI10). {@code -Dfaults.minutes}, {@code -Dfaults.seed} and {@code -Dfaults.shortest-ms} change the
 * soak of each history. A leader also confirms a late acknowledgement of a finished record (rule Q16), so
 * {@code QueueHistory} takes a confirmation as the proof of a lock only if no other delivery can have followed.
 *
 * <p>{@code SoakIT} runs records, transactions and queues at once, with TLS, tiered topics, schemas, a mirror and the
 * balancer. {@code StandbySoakIT} has faults on both clusters of a mirror.
 */
package barnabas.it.cluster;
