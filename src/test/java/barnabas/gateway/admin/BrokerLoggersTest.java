package barnabas.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.events.ChangeEvents;
import barnabas.events.Events;
import barnabas.events.Requester;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

class BrokerLoggersTest {
    private static final ChangeEvents UNREPORTED =
            new ChangeEvents(Events.NONE, new Requester("User:anna", "127.0.0.1"), "IncrementalAlterConfigs");
    private static final Logger PARENT = (Logger) LoggerFactory.getLogger("barnabas.altered");
    private static final Logger CHILD = (Logger) LoggerFactory.getLogger("barnabas.altered.child");

    private final BrokerLoggers loggers = new BrokerLoggers(new BrokerId(7));

    @AfterEach
    void resetLevels() {
        PARENT.setLevel(null);
        CHILD.setLevel(null);
    }

    @Test
    void aLoggerWithoutALevelShowsTheLevelOfItsParent() {
        assertThat(alter("7", set(PARENT, "DEBUG")).succeeded()).isTrue();
        assertThat(described(CHILD.getName())).isEqualTo("DEBUG");

        assertThat(alter("7", set(CHILD, "TRACE")).succeeded()).isTrue();
        assertThat(described(CHILD.getName())).isEqualTo("TRACE");

        assertThat(alter("7", op(CHILD.getName(), OpType.DELETE, "")).succeeded())
                .isTrue();
        assertThat(described(CHILD.getName())).isEqualTo("DEBUG");
    }

    @Test
    void theRootLoggerIsCalledRoot() {
        assertThat(described("root")).isNotNull();
        assertThat(described(Logger.ROOT_LOGGER_NAME)).isNull();
    }

    @Test
    void fatalMeansError() {
        assertThat(alter("7", set(PARENT, "FATAL")).succeeded()).isTrue();
        assertThat(PARENT.getLevel()).isEqualTo(Level.ERROR);
    }

    @ParameterizedTest
    @CsvSource({
        "barnabas.altered, SET,      LOUD,  INVALID_CONFIG,  is no level for the logger barnabas.altered",
        "barnabas.altered, SET,      debug, INVALID_CONFIG,  'DEBUG, ERROR, FATAL, INFO, TRACE, WARN'",
        "barnabas.altered, SET,      ,      INVALID_REQUEST, needs a level",
        "kafka.server,     SET,      DEBUG, INVALID_CONFIG,  There is no logger kafka.server.",
        "kafka.server,     DELETE,   '',    INVALID_CONFIG,  There is no logger kafka.server.",
        "root,             DELETE,   '',    INVALID_REQUEST, The logger root must keep a level",
        "barnabas.altered, APPEND,   DEBUG, INVALID_REQUEST, has the operation APPEND",
        "barnabas.altered, SUBTRACT, DEBUG, INVALID_REQUEST, has the operation SUBTRACT",
    })
    void oneInvalidChangePreventsAll(
            String logger, OpType operation, @Nullable String level, Errors error, String reason) {
        Outcome outcome = alter("7", set(CHILD, "TRACE"), op(logger, operation, level));

        assertThat(outcome.error()).isEqualTo(error);
        assertThat(outcome.message()).contains(reason);
        assertThat(CHILD.getLevel()).isNull();
    }

    @Test
    void aLoggerMustNotAppearTwice() {
        Outcome outcome = alter("7", set(CHILD, "TRACE"), set(CHILD, "DEBUG"));

        assertThat(outcome.error()).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(CHILD.getLevel()).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "8,  This is broker 7: ask broker 8 for its loggers., This is broker 7: ask broker 8 for its loggers.",
        "'', 'A broker is named by its id, and '''' is no number.', Name the broker whose loggers you mean.",
        "x,  'A broker is named by its id, and ''x'' is no number.', 'A broker is named by its id, and ''x'' is no number.'",
    })
    void theLoggersOfAnotherBrokerAreRefused(String name, String altered, String described) {
        assertThat(alter(name, set(CHILD, "TRACE"))).isEqualTo(Outcome.refused(Errors.INVALID_REQUEST, altered));
        assertThat(loggers.validateDescribed(name)).isEqualTo(Outcome.refused(Errors.INVALID_REQUEST, described));
        assertThat(CHILD.getLevel()).isNull();
    }

    @Test
    void validateOnlyChangesNothing() {
        assertThat(loggers.alter(resource("7", set(CHILD, "TRACE")), true, UNREPORTED)
                        .succeeded())
                .isTrue();
        assertThat(CHILD.getLevel()).isNull();
    }

    private Outcome alter(String broker, AlterableConfig... changes) {
        return loggers.alter(resource(broker, changes), false, UNREPORTED);
    }

    private static AlterConfigsResource resource(String broker, AlterableConfig... changes) {
        AlterConfigsResource resource =
                new AlterConfigsResource().setResourceType((byte) 8).setResourceName(broker);
        for (AlterableConfig change : changes) {
            resource.configs().add(change);
        }
        return resource;
    }

    private static AlterableConfig set(Logger logger, String level) {
        return op(logger.getName(), OpType.SET, level);
    }

    private static AlterableConfig op(String logger, OpType operation, @Nullable String level) {
        return new AlterableConfig()
                .setName(logger)
                .setConfigOperation(operation.id())
                .setValue(level);
    }

    private @Nullable String described(String logger) {
        return loggers.describe().stream()
                .filter(config -> config.name().equals(logger))
                .map(config -> config.value())
                .findFirst()
                .orElse(null);
    }
}
