/**
 * Programs that run on our streams client and, with only their imports changed, on Alpakka Kafka: see {@code
 * SameProgramsOnAlpakkaIT}. The files here and below use only the API that both libraries have, and only what
 * kafka-clients 3.3.2 has.
 *
 * <p>{@code GuaranteeIT} runs each source with each way to commit or write, with asynchronous and blocking work, and
 * ends the stream in each way at a record that a seed chooses. It runs the programs alone and beside another member,
 * and {@code GuaranteeFailoverIT} runs them while a broker is killed. A {@code Checker} compares what was processed,
 * written and committed. The stage {@code cluster} runs a sample of about 1,300 cases, and {@code soak} all 3,982 on
 * one broker. A failure prints {@code -Dstreams.seed=N -Dstreams.cases=NAME}, which runs that case again. The name may
 * be a regular expression. {@code OrdinaryProgramsIT} runs plain programs that block or end abruptly, with short
 * timeouts, and {@code RealDurationsIT} some with the default ones. {@code -Dstreams.case=REGEX} selects among those.
 * {@code ShareMatrix} takes the share source through the same ends, on Barnabas in {@code ShareSourceIT} and on Apache
 * Kafka in {@code ShareSourceOnKafkaIT}.
 *
 * <p>{@code SameProgramsOnAlpakkaIT} changes the imports of all files in {@code barnabas.it.streams}, compiles them
 * against Alpakka Kafka 4.0.2, and runs their tests. {@code -Dstreams.test=CLASS} selects one. Mark a test that Alpakka
 * Kafka does not pass with {@code @NotOnAlpakka} and the reason. {@code AlpakkaFaults} lists such cases of the matrix.
 * Files whose names begin with {@code Share} are left out, because Alpakka Kafka has no share source.
 */
package barnabas.it.streams;
