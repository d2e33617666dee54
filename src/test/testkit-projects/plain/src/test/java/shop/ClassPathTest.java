package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URL;
import java.util.Collections;
import java.util.List;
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
        List<URL> found = Collections.list(loader.getResources("org/apache/kafka/common/Node.class"));
        assertEquals(1, found.size(), found.toString());
        String chosen = "kafka-clients-" + System.getProperty("kafka.version") + ".jar";
        assertTrue(found.get(0).toString().contains(chosen), found.toString());
    }
}
