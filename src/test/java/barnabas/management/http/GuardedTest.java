package barnabas.management.http;

import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.Directives;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import barnabas.access.Session;
import barnabas.management.ManagementTestBase;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class GuardedTest extends ManagementTestBase {
    @Test
    void aDownloadFailsWhenItsUserIsNoLongerAuthenticated() throws Exception {
        AtomicBoolean authenticated = new AtomicBoolean(true);
        Visitor visitor =
                new Visitor(Session.unlimited(InetAddress.getLoopbackAddress()).permissions(), authenticated::get);
        HttpResponse endless = HttpResponse.create()
                .withEntity(HttpEntities.createChunked(
                        ContentTypes.APPLICATION_JSON, Source.repeat(ByteString.fromString("{}\n"))));
        HttpResponse download = Guarded.unrestricted(request -> Directives.complete(endless))
                .route()
                .function(node.system)
                .apply(visitor.attachTo(HttpRequest.GET("/")))
                .toCompletableFuture()
                .get();

        assertThat(download.entity()
                        .getDataBytes()
                        .runWith(Sink.foreach(bytes -> authenticated.set(false)), node.system))
                .failsWithin(Duration.ofSeconds(10))
                .withThrowableThat()
                .withCauseInstanceOf(Refusal.class);
    }
}
