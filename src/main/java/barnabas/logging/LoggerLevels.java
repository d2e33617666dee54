package barnabas.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Reads and changes the levels of this process's loggers. Changes last until the process ends. Thread-safe. */
public final class LoggerLevels {
    /** The name of the root logger, as in Apache Kafka. */
    public static final String ROOT = "root";

    private static final org.slf4j.Logger LOG = LoggerFactory.getLogger(LoggerLevels.class);

    private final LoggerContext loggers;

    private LoggerLevels(LoggerContext loggers) {
        this.loggers = loggers;
    }

    public static LoggerLevels ofProcess() {
        return new LoggerLevels((LoggerContext) LoggerFactory.getILoggerFactory());
    }

    /** The effective level of each existing logger, by the logger's name. */
    public Map<String, String> effective() {
        return levels(Logger::getEffectiveLevel);
    }

    /** The levels of the loggers that have one of their own. The others inherit the level of their parent. */
    public Map<String, String> own() {
        return levels(Logger::getLevel);
    }

    private Map<String, String> levels(Function<Logger, @Nullable Level> levelOf) {
        Map<String, String> levels = new TreeMap<>();
        for (Logger logger : loggers.getLoggerList()) {
            Level level = levelOf.apply(logger);
            if (level != null) {
                levels.put(
                        logger.getName().equals(Logger.ROOT_LOGGER_NAME) ? ROOT : logger.getName(), level.toString());
            }
        }
        return levels;
    }

    /** Whether {@link #set} accepts this level, in upper or lower case. */
    public static boolean isLevel(String text) {
        return Level.toLevel(text, null) != null;
    }

    /**
     * Sets the level of a logger, and creates the logger if it does not exist. Callers must limit how many they create.
     *
     * @param level null removes the logger's own level; not allowed for {@link #ROOT}, which has no parent
     */
    public void set(String logger, @Nullable String level) {
        String name = logger.equals(ROOT) ? Logger.ROOT_LOGGER_NAME : logger;
        Logger changed = level == null ? loggers.exists(name) : loggers.getLogger(name);
        if (changed != null) {
            changed.setLevel(level == null ? null : Level.toLevel(level));
            LOG.info("changed logger={} to level={}", logger, changed.getEffectiveLevel());
        }
    }
}
