package barnabas.queue;

import org.apache.kafka.common.protocol.Errors;

/**
 * What a leader has done with the offsets of dead letters (rule Q31). It takes them in the order of the request, so the
 * first {@code sent + gone} are done with. The others have to come again.
 *
 * @param sent offsets that are unfinished now, and saved so; or the failed records that were discarded
 * @param gone offsets that are not in the log any more
 */
public record Redelivered(Errors error, int sent, int gone) {
    public static Redelivered refused(Errors error) {
        return new Redelivered(error, 0, 0);
    }
}
