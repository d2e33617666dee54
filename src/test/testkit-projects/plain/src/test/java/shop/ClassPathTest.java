package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.utils.AppInfoParser;
import org.junit.jupiter.api.Test;

class ClassPathTest {
    private final ClassLoader loader = getClass().getClassLoader();

    @Test
    void theKitBringsNeitherAkkaNorScalaNorTheBroker() {
        for (String file : List.of(
                "akka/actor/ActorSystem.class", "scala/Option.class", "barnabas/cli/Main.class", "application.conf")) {
            assertNull(loader.getResource(file), file);
        }
    }

    @Test
    void theOnlyKafkaClassesAreThoseThatTheProjectHasChosen() throws Exception {
        assertEquals(System.getProperty("kafka.version"), AppInfoParser.getVersion());
        assertEquals(1, Collections.list(loader.getResources("org/apache/kafka/common/Node.class")).size());
    }
}
