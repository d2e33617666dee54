package barnabas.gateway.admin;

import static org.apache.kafka.common.config.LogLevelConfig.VALID_LOG_LEVELS;

import barnabas.events.ChangeEvents;
import barnabas.logging.LoggerLevels;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.LogLevelConfig;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * The loggers of this broker, as the resource BROKER_LOGGER (KIP-412). Each logger is a configuration key, and its
 * level is the value. Unlike other configurations, levels are not stored, and are lost when the process ends.
 */
final class BrokerLoggers {
    private final BrokerId self;
    private final LoggerLevels levels = LoggerLevels.ofProcess();

    BrokerLoggers(BrokerId self) {
        this.self = self;
    }

    /** Validates the name in a DescribeConfigs request, which must be this broker's id. */
    Outcome validateDescribed(String name) {
        return name.isEmpty() ? invalid("Name the broker whose loggers you mean.") : validateBroker(name);
    }

    /** All loggers with their effective levels. */
    List<DescribeConfigsResourceResult> describe() {
        return levels.effective().entrySet().stream()
                .map(logger -> new DescribeConfigsResourceResult()
                        .setName(logger.getKey())
                        .setValue(logger.getValue())
                        .setConfigSource(ConfigSource.DYNAMIC_BROKER_LOGGER_CONFIG.id()))
                .toList();
    }

    /** Changes all levels that {@code resource} names, or none if one of them is refused. */
    Outcome alter(AlterConfigsResource resource, boolean validateOnly, ChangeEvents changes) {
        Outcome outcome = validateBroker(resource.resourceName());
        Set<String> existing = levels.effective().keySet();
        Set<String> seen = new TreeSet<>();
        for (AlterableConfig logger : resource.configs()) {
            if (outcome.succeeded()) {
                outcome = seen.add(logger.name())
                        ? validate(logger, existing)
                        : invalid("The request changes one setting more than once.");
            }
        }
        if (outcome.succeeded() && !validateOnly) {
            resource.configs().forEach(logger -> levels.set(logger.name(), level(logger)));
            changes.logLevelsChanged(seen);
        }
        return outcome;
    }

    private Outcome validateBroker(String name) {
        Integer number = number(name);
        if (number == null) {
            return invalid("A broker is named by its id, and '" + name + "' is no number.");
        }
        return number == self.value()
                ? Outcome.DONE
                : invalid("This is broker " + self + ": ask broker " + number + " for its loggers.");
    }

    private static Outcome validate(AlterableConfig logger, Set<String> existing) {
        String name = logger.name();
        OpType operation = OpType.forId(logger.configOperation());
        if (operation != OpType.SET && operation != OpType.DELETE) {
            return invalid("A log level can be set or deleted, and the request has the operation "
                    + (operation == null ? logger.configOperation() : operation) + ".");
        }
        if (operation == OpType.SET && logger.value() == null) {
            return invalid("The logger " + name + " needs a level.");
        }
        if (!existing.contains(name)) {
            return Outcome.refused(Errors.INVALID_CONFIG, "There is no logger " + name + ".");
        }
        if (operation == OpType.DELETE) {
            return name.equals(LoggerLevels.ROOT)
                    ? invalid("The logger " + name + " must keep a level, because all others inherit it.")
                    : Outcome.DONE;
        }
        return VALID_LOG_LEVELS.contains(logger.value())
                ? Outcome.DONE
                : Outcome.refused(
                        Errors.INVALID_CONFIG,
                        "'" + logger.value() + "' is no level for the logger " + name + ": use one of "
                                + String.join(", ", new TreeSet<>(VALID_LOG_LEVELS)) + ".");
    }

    private static @Nullable String level(AlterableConfig logger) {
        if (logger.configOperation() == OpType.DELETE.id()) {
            return null;
        }
        // Logback has no FATAL. ERROR is its highest level.
        return LogLevelConfig.FATAL_LOG_LEVEL.equals(logger.value()) ? LogLevelConfig.ERROR_LOG_LEVEL : logger.value();
    }

    private static @Nullable Integer number(String name) {
        try {
            return Integer.valueOf(name);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    private static Outcome invalid(String reason) {
        return Outcome.refused(Errors.INVALID_REQUEST, reason);
    }
}
