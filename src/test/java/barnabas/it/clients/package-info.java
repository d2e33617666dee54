/**
 * One contract for the clients of five libraries, each as an idempotent producer without transactions and as a consumer
 * in a group. A change in what clients get has to pass it.
 *
 * <p>The programs for Python and Node.js are in {@code src/test/ecosystem/contract}. They use their libraries'
 * defaults. {@code -Dclients.runs=10} repeats each situation, and prints a line {@code RESULT} for each case, also for
 * those that CI does not assert. {@code -Dclients.situations=HAND_OVER} chooses situations by a regular expression.
 * {@code -Dclients.vanished-seconds=70} keeps a machine away until all clients have timed out.
 */
package barnabas.it.clients;
