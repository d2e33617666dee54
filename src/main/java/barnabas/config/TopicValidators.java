package barnabas.config;

import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef.Validator;
import org.apache.kafka.common.config.ConfigException;

/** Limits of topic settings that Kafka's {@code ConfigDef} does not have. */
final class TopicValidators {
    private TopicValidators() {}

    /** -1 for gzip's own default, otherwise 1 to 9. */
    static final class GzipLevel implements Validator {
        @Override
        public void ensureValid(String name, Object value) {
            int level = (Integer) value;
            if (level != -1 && (level < 1 || level > 9)) {
                throw new ConfigException(name, value, "use a level from 1 to 9, or -1 for the default");
            }
        }

        @Override
        public String toString() {
            return "[1,...,9] or -1";
        }
    }

    /** {@code *}, or a list of {@code partition:broker}. */
    static final class ThrottledReplicas implements Validator {
        private static final Pattern REPLICA = Pattern.compile("[0-9]+:[0-9]+");

        @Override
        public void ensureValid(String name, Object value) {
            List<?> replicas = (List<?>) value;
            boolean all = replicas.size() == 1 && replicas.get(0).equals("*");
            if (!all
                    && !replicas.stream()
                            .allMatch(replica ->
                                    REPLICA.matcher(replica.toString()).matches())) {
                throw new ConfigException(name, value, name + " takes '*' for all replicas, or a list such as " + this);
            }
        }

        @Override
        public String toString() {
            return "[partitionId]:[brokerId],[partitionId]:[brokerId],...";
        }
    }
}
