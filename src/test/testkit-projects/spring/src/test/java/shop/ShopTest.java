package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import barnabas.testkit.BarnabasExtension;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest
class ShopTest {
    @RegisterExtension static BarnabasExtension barnabas = BarnabasExtension.withBrokers(1).untilJvmEnds();

    @DynamicPropertySource static void connect(DynamicPropertyRegistry properties) {
        properties.add("spring.kafka.bootstrap-servers", barnabas.cluster()::bootstrapServers);
    }

    @Test void theListenerGetsAnOrder(@Autowired KafkaTemplate<String, String> kafka, @Autowired Shop shop)
            throws Exception {
        kafka.send("orders", "bread");
        assertEquals("bread", shop.firstOrder().get(30, TimeUnit.SECONDS));
    }
}
