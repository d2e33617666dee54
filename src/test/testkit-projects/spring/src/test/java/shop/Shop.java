package shop;

import java.util.concurrent.CompletableFuture;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;

@SpringBootApplication
class Shop {
    private final CompletableFuture<String> firstOrder = new CompletableFuture<>();

    @KafkaListener(topics = "orders", groupId = "shop", properties = "auto.offset.reset=earliest")
    void onOrder(String order) {
        firstOrder.complete(order);
    }

    CompletableFuture<String> firstOrder() {
        return firstOrder;
    }
}
