package barnabas.client;

import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import org.apache.kafka.common.Configurable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the objects whose classes properties name, such as {@code key.serializer}, and closes them. A method that
 * throws has closed all that was created before.
 */
final class Plugins {
    private static final Logger LOG = LoggerFactory.getLogger("barnabas.client");

    private final Properties properties;
    private final Queue<AutoCloseable> created = new ConcurrentLinkedQueue<>();

    Plugins(Properties properties) {
        this.properties = properties;
    }

    /** The instance that the user passed, which stays the user's to configure and close, or else a new one. */
    <T> T passedOrCreate(
            @Nullable T passed, String name, Class<? super T> type, BiConsumer<T, Map<String, ?>> configure) {
        if (passed != null) {
            return passed;
        }
        if (properties.get(name).isBlank()) {
            throw closeAndFail(
                    name + " is not set: name a class there, or pass a " + type.getSimpleName()
                            + " when you create the settings",
                    null);
        }
        return create(name, properties.get(name).strip(), type, configure);
    }

    /** Null if the property is not set. */
    <T extends Configurable> @Nullable T createIfSet(String name, Class<? super T> type) {
        String className = properties.get(name).strip();
        return className.isEmpty() ? null : this.<T>create(name, className, type, Configurable::configure);
    }

    /** One instance for each class in a list. */
    <T extends Configurable> List<T> createAll(String name, Class<? super T> type) {
        List<T> instances = new ArrayList<>();
        Arrays.stream(properties.get(name).split(",", -1))
                .map(String::strip)
                .filter(className -> !className.isEmpty())
                .distinct()
                .forEach(className -> instances.add(this.<T>create(name, className, type, Configurable::configure)));
        return List.copyOf(instances);
    }

    @SuppressWarnings("unchecked") // The name of a class says nothing about its type arguments.
    private <T> T create(
            String name, String className, Class<? super T> type, BiConsumer<T, Map<String, ?>> configure) {
        String problem;
        Throwable cause = null;
        try {
            Class<?> found = Class.forName(className, true, loader());
            if (type.isAssignableFrom(found)) {
                T instance = (T) found.getConstructor().newInstance();
                created.add((AutoCloseable) instance);
                configure.accept(instance, properties.all());
                return instance;
            }
            problem = "is no " + type.getName();
        } catch (ClassNotFoundException missing) {
            problem = "is not on the class path";
            cause = missing;
        } catch (NoSuchMethodException | IllegalAccessException | InstantiationException unusable) {
            problem = "must be public and not abstract, and have a public constructor without arguments";
            cause = unusable;
        } catch (Exception | LinkageError thrown) {
            // Akka would end the JVM for a LinkageError, such as that of a library which the plugin misses.
            boolean wrapped =
                    thrown instanceof InvocationTargetException || thrown instanceof ExceptionInInitializerError;
            cause = wrapped ? thrown.getCause() : thrown;
            problem = "could not be created: " + cause;
        }
        throw closeAndFail(name + " has class=" + className + ", which " + problem, cause);
    }

    private static ClassLoader loader() {
        return Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), Plugins.class.getClassLoader());
    }

    private ClientException closeAndFail(String message, @Nullable Throwable cause) {
        close();
        return ClientException.giveUp(message, cause);
    }

    /** Closes each created object once. Never throws. */
    void close() {
        for (AutoCloseable plugin = created.poll(); plugin != null; plugin = created.poll()) {
            try {
                plugin.close();
            } catch (Exception | LinkageError thrown) {
                LOG.warn(
                        "plugin class={} could not be closed", plugin.getClass().getName(), thrown);
            }
        }
    }
}
