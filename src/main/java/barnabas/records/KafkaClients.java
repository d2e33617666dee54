package barnabas.records;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * What differs between the versions of kafka-clients that the streams client works with. An application chooses the
 * version, and the client uses classes that are not public API. A {@link LinkageError} in a stream would end the
 * application's JVM, so the client asks {@link #refusal} BEFORE it uses any of them.
 */
public final class KafkaClients {
    private static final String USABLE_RELEASES = "4\\.[34]\\.[0-9]+";
    private static final String ANY_RELEASE = "[0-9]+\\.[0-9]+\\.[0-9]+";

    private static final @Nullable Members MEMBERS = Members.find();
    private static final Optional<String> REFUSAL = refusalOf(version(), MEMBERS != null);

    /** The members whose names or parameter types differ between 4.3 and 4.4. */
    private record Members(Method recordInputStream, Object noCaching, Method setMemberEpoch) {
        static @Nullable Members find() {
            try {
                Method open = method(DefaultRecordBatch.class, List.of("recordInputStream"));
                return new Members(
                        open,
                        open.getParameterTypes()[0].getField("NO_CACHING").get(null),
                        method(
                                TxnOffsetCommitRequestData.class,
                                List.of("setGenerationId", "setGenerationIdOrMemberEpoch")));
            } catch (ReflectiveOperationException | LinkageError missing) {
                return null;
            }
        }

        private static Method method(Class<?> owner, List<String> names) throws NoSuchMethodException {
            for (Method method : owner.getMethods()) {
                if (names.contains(method.getName()) && method.getParameterCount() == 1) {
                    return method;
                }
            }
            throw new NoSuchMethodException(owner.getName() + "." + names);
        }
    }

    private KafkaClients() {}

    /** Why the client cannot work with the kafka-clients on the class path, or empty if it can. */
    public static Optional<String> refusal() {
        return REFUSAL;
    }

    /** The numbers of a vendor's build need not be Apache Kafka's, so only its members decide. */
    static Optional<String> refusalOf(String version, boolean hasMembers) {
        if (hasMembers && (version.matches(USABLE_RELEASES) || !version.matches(ANY_RELEASE))) {
            return Optional.empty();
        }
        return Optional.of("barnabas-client needs kafka-clients 4.3 or 4.4, but the class path has version=" + version
                + ": set the version of org.apache.kafka:kafka-clients in your build");
    }

    /** Does not ask Kafka's AppInfoParser, which is not public API either. */
    private static String version() {
        Properties properties = new Properties();
        try (InputStream in = TopicPartition.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            if (in != null) {
                properties.load(in);
            }
        } catch (IOException unreadable) {
            return "unknown";
        }
        return properties.getProperty("version", "unknown").strip();
    }

    /** Adds to a collection of a message. Its own {@code add} has a parameter type whose package differs. */
    public static <T> void add(Collection<T> collection, T element) {
        collection.add(element);
    }

    /** Sets the epoch of the group's member, and returns the request. */
    public static TxnOffsetCommitRequestData withMemberEpoch(TxnOffsetCommitRequestData request, int epoch) {
        call(members().setMemberEpoch, request, epoch);
        return request;
    }

    /** The decompressed records of a batch. */
    static InputStream recordInputStream(DefaultRecordBatch batch) {
        return (InputStream) call(members().recordInputStream, batch, members().noCaching);
    }

    private static Members members() {
        return Objects.requireNonNull(MEMBERS, REFUSAL::orElseThrow);
    }

    /** Throws what the method throws. */
    private static Object call(Method method, Object target, Object argument) {
        try {
            return method.invoke(target, argument);
        } catch (InvocationTargetException wrapped) {
            if (wrapped.getCause() instanceof Error error) {
                throw error;
            }
            throw wrapped.getCause() instanceof RuntimeException thrown
                    ? thrown
                    : new IllegalStateException(wrapped.getCause());
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
