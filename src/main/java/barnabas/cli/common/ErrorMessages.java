package barnabas.cli.common;

import barnabas.client.ClientException;
import barnabas.input.UserFiles;
import barnabas.management.doctor.ApiReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotEnoughReplicasAfterAppendException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Explains failures, and says what the user can do. */
public final class ErrorMessages {
    /** Known failures; the first match counts. A reason completes the sentence "X failed: ...". */
    private static final Map<Class<? extends Throwable>, String> KNOWN = new LinkedHashMap<>();

    static {
        KNOWN.put(
                UnknownTopicOrPartitionException.class,
                "it does not exist; `barnabas topic list` shows all topics, `barnabas topic create` creates one");
        KNOWN.put(TopicExistsException.class, "it exists already; choose another name, or delete it first");
        KNOWN.put(
                InvalidTopicException.class,
                "the name is not allowed; use at most 249 letters, digits, dots, underscores and hyphens");
        KNOWN.put(
                InvalidReplicationFactorException.class,
                "there are not as many brokers as replicas; use a smaller --replication-factor");
        KNOWN.put(
                RecordTooLargeException.class,
                "it is larger than the topic allows; raise the topic's max.message.bytes or split it");
        KNOWN.put(
                NotEnoughReplicasException.class,
                "too few replicas are in sync; `barnabas topic describe` shows which are missing");
        KNOWN.put(
                NotEnoughReplicasAfterAppendException.class,
                "too few replicas confirmed it in time, so it may or may not be stored; see `barnabas topic describe`");
        KNOWN.put(GroupNotEmptyException.class, "it has members; stop them first");
        KNOWN.put(UnknownMemberIdException.class, "the group has members; stop them first");
        KNOWN.put(GroupIdNotFoundException.class, "there is no such group; `barnabas group list` shows all groups");
        KNOWN.put(
                TransactionalIdNotFoundException.class,
                "there is no such transactional id; `barnabas transaction list` shows all");
        KNOWN.put(KafkaStorageException.class, "the broker cannot use its disk; see the broker's log");
        KNOWN.put(
                SslAuthenticationException.class,
                "the broker or this client rejected the other's certificate; check the ssl settings of"
                        + " --client-config and -X");
        KNOWN.put(
                IllegalSaslStateException.class,
                "the broker asks for no password on this port; set security.protocol=SSL or PLAINTEXT");
        KNOWN.put(
                UnsupportedSaslMechanismException.class,
                "the broker does not offer this sasl.mechanism; set another one");
        KNOWN.put(
                AuthenticationException.class,
                "the broker did not accept the credentials; give them with --client-config or -X");
        KNOWN.put(AuthorizationException.class, "no ACL allows it");
        KNOWN.put(UnsupportedVersionException.class, "the broker does not support this request; upgrade the broker");
        KNOWN.put(
                TimeoutException.class,
                "the broker did not answer in time; check that it runs, that its advertised address can be reached, and"
                        + " whether it needs --client-config");
    }

    private ErrorMessages() {}

    /** The reason in one line. For unknown failures, this is the message of the broker or the system. */
    public static String of(Throwable failure) {
        Throwable cause = unwrapped(failure);
        if (cause instanceof InvalidTopicException && firstLineOfMessage(cause).contains("collides")) {
            return firstLineOfMessage(cause); // The name is valid. Only the broker knows with which topic it collides.
        }
        if (cause instanceof UnsupportedVersionException
                && firstLineOfMessage(cause).contains("barnabas cluster finalize")) {
            return firstLineOfMessage(cause); // The broker supports the request, but the cluster does not yet.
        }
        if (cause instanceof InvalidReplicationFactorException
                && firstLineOfMessage(cause).contains("draining")) {
            return firstLineOfMessage(cause); // There are enough brokers, but not all of them can be used.
        }
        for (var known : KNOWN.entrySet()) {
            if (known.getKey().isInstance(cause)) {
                // Only the exception knows which certificate, mechanism or token was wrong.
                return cause instanceof AuthenticationException
                        ? known.getValue() + " (" + firstLineOfMessage(innermost(cause)) + ")"
                        : known.getValue();
            }
        }
        if (cause instanceof FileSystemException file) {
            return UserFiles.describe(file);
        }
        if (cause instanceof ConfigException) {
            return "a setting is invalid: " + firstLineOfMessage(cause);
        }
        return firstLineOfMessage(cause);
    }

    /** The reason as a sentence of its own. */
    public static String sentence(Throwable failure) {
        if (failure instanceof CommandFailure || failure instanceof ApiReader.RequestFailed) {
            return String.valueOf(failure.getMessage());
        }
        String reason = of(failure);
        return Character.toUpperCase(reason.charAt(0)) + reason.substring(1) + ".";
    }

    /** Such as {@code was not deleted}, or {@code may or may not have been deleted} if the outcome is unknown. */
    public static String notDone(String done, Throwable failure) {
        return (isOutcomeUnknown(failure) ? "may or may not have been " : "was not ") + done;
    }

    /** Whether the broker may have carried out what has failed. Our client says so; Kafka's admin client does not. */
    public static boolean isOutcomeUnknown(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof ClientException known) {
                return known.advice() == ClientException.Advice.OUTCOME_UNKNOWN;
            }
        }
        Throwable cause = unwrapped(failure);
        return cause instanceof TimeoutException || cause instanceof DisconnectException;
    }

    /** The exit code for a failure. A setting that the Kafka client rejects counts as wrong usage. */
    public static int exitCode(Throwable failure) {
        if (failure instanceof CommandFailure known) {
            return known.exitCode();
        }
        return unwrapped(failure) instanceof ConfigException ? CommandFailure.USAGE : CommandFailure.FAILED;
    }

    /** Whether the program that reads our output has ended, as {@code head} does when it has enough. */
    public static boolean isClosedPipe(Throwable failure) {
        return unwrapped(failure) instanceof IOException e
                && e.getMessage() != null
                && e.getMessage().contains("Broken pipe");
    }

    /** The original failure, without the exceptions in which futures and clients wrap it. */
    public static Throwable unwrapped(Throwable failure) {
        Throwable current = failure;
        while (current.getCause() != null && isWrapper(current)) {
            current = current.getCause();
        }
        return current;
    }

    private static Throwable innermost(Throwable failure) {
        return failure.getCause() == null || failure.getCause().getMessage() == null
                ? failure
                : innermost(failure.getCause());
    }

    private static boolean isWrapper(Throwable failure) {
        return failure instanceof ExecutionException
                || failure instanceof CompletionException
                || failure instanceof UncheckedIOException
                || failure instanceof ClientException
                || failure.getClass() == KafkaException.class;
    }

    private static String firstLineOfMessage(Throwable cause) {
        String message = cause.getMessage();
        if (message == null || message.isBlank()) {
            return cause.getClass().getSimpleName();
        }
        String line = message.strip().lines().findFirst().orElse("");
        return line.endsWith(".") ? line.substring(0, line.length() - 1) : line;
    }
}
