package barnabas.cluster;

import akka.actor.ActorSystem;
import akka.http.javadsl.Http;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.StatusCode;
import akka.stream.StreamTcpException;
import barnabas.events.Printable;
import barnabas.tls.RefusedCertificate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/** Asks seeds over HTTP as Cluster Bootstrap does, which keeps to itself why it gets no answer. Thread-safe. */
public final class SeedRequests {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int ANSWER_MAX_MS = 2000;
    private static final int TEXT_MAX = 300;

    /** @param body missing if it is not JSON */
    private record Response(StatusCode status, JsonNode body) {}

    private final ActorSystem system;

    public SeedRequests(ActorSystem system) {
        this.system = system;
    }

    /** Either all brokers have a certificate, or none. */
    private boolean isEncrypted() {
        Config config = system.settings().config();
        return !config.getString("barnabas.management.tls.certificate").isEmpty()
                || !config.getString("barnabas.tls.certificate").isEmpty();
    }

    /** The address of the broker at a seed; empty if it does not say. Never fails. */
    public CompletionStage<Optional<String>> nodeAt(String seed) {
        return ask(seed)
                .handle((response, silent) -> Optional.ofNullable(response)
                        .map(answer -> answer.body().path("selfNode").asText())
                        .filter(node -> !node.isEmpty()));
    }

    /** Why a seed with an open port gives no answer; empty if it does, or is only slow. Never fails. */
    CompletionStage<Optional<String>> failureReason(String seed) {
        return ask(seed)
                .handle((response, failure) -> response == null ? describeFailure(failure) : describeFailure(response));
    }

    private static Optional<String> describeFailure(Response response) {
        if (response.status().isSuccess()) {
            return Optional.empty();
        }
        String detail = Printable.of(
                response.body().path("error").asText(response.status().reason()));
        return Optional.of("refuses this broker with status "
                + response.status().intValue() + " (" + detail.substring(0, Math.min(detail.length(), TEXT_MAX)) + ")");
    }

    private Optional<String> describeFailure(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SSLException handshake) {
                return Optional.of("fails the handshake of TLS ("
                        + Objects.requireNonNullElse(
                                RefusedCertificate.reason(handshake), String.valueOf(handshake.getMessage()))
                        + ")");
            }
        }
        return failure.getCause() instanceof StreamTcpException || failure.getCause() instanceof TimeoutException
                ? Optional.empty()
                : Optional.of("gives no answer in " + (isEncrypted() ? "HTTPS" : "HTTP")
                        + " (a seed is a management port, and all brokers use TLS or none)");
    }

    private CompletionStage<Response> ask(String seed) {
        return Http.get(system)
                .singleRequest(
                        HttpRequest.create((isEncrypted() ? "https://" : "http://") + seed + "/bootstrap/seed-nodes"))
                .thenCompose(response -> response.entity()
                        .toStrict(ANSWER_MAX_MS, system)
                        .thenApply(body -> new Response(
                                response.status(), json(body.getData().utf8String()))));
    }

    private static JsonNode json(String body) {
        try {
            return JSON.readTree(body);
        } catch (IOException noJson) {
            return JSON.missingNode();
        }
    }
}
