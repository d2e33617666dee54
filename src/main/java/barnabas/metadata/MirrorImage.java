package barnabas.metadata;

import barnabas.model.Outcome;
import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.Errors;

/**
 * A mirror. How to reach its source is in a file on each broker, and never in the metadata (rule Y22).
 *
 * @param sourceClusterId the id that the source had when the mirror was created
 * @param topics a regular expression for the whole names of the topics to copy
 * @param exclude the same for those among them that are left out; empty if none is
 * @param throttle how many bytes per second each broker fetches at most (rule Y13), or {@link #NO_THROTTLE}
 * @param promoted whether all its topics were promoted at once, so that it looks for no new ones (rule Y21)
 */
public record MirrorImage(
        String name, String sourceClusterId, String topics, String exclude, long throttle, boolean promoted) {
    public static final long NO_THROTTLE = -1;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,100}");

    /** The name is part of the path of a file, so it must not lead out of that file's folder. */
    public static Outcome validateName(String name) {
        return NAME.matcher(name).matches()
                ? Outcome.DONE
                : Outcome.refused(
                        Errors.INVALID_REQUEST, "The name of a mirror has up to 100 letters, digits, '-' and '_'.");
    }

    @JsonIgnore
    public boolean isPaused() {
        return throttle == 0;
    }

    MirrorImage asPromoted() {
        return new MirrorImage(name, sourceClusterId, topics, exclude, throttle, true);
    }
}
