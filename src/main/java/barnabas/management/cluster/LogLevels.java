package barnabas.management.cluster;

import static barnabas.management.http.Json.respond;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Route;
import barnabas.events.Events;
import barnabas.logging.LoggerLevels;
import barnabas.management.http.Json;
import barnabas.management.http.JsonPost;
import barnabas.management.http.Visitor;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/**
 * {@code GET /api/log-levels} lists the loggers that have a level of their own. {@code POST} with
 * {@code {"logger":"barnabas.partition","level":"DEBUG"}} changes a level on this broker until it stops. With
 * {@code "level":null} the logger takes its parent's level again.
 */
final class LogLevels {
    /** The most loggers with a level of their own. Each stays in memory. */
    private static final int LEVELS_MAX = 200;

    private static final Pattern NAME =
            Pattern.compile("root|(barnabas|akka|org\\.apache\\.kafka)(\\.[A-Za-z0-9_$]{1,80}){0,10}");

    private final LoggerLevels loggers = LoggerLevels.ofProcess();
    private final Events auditLog;

    LogLevels(Events auditLog) {
        this.auditLog = auditLog;
    }

    Route list() {
        return respond(new ClusterViews.LogLevels(loggers.own()));
    }

    Route change(HttpRequest request) {
        return new JsonPost("logger", "level").route(request, body -> change(request, body));
    }

    private CompletionStage<HttpResponse> change(HttpRequest request, JsonNode body) {
        String name = body.path("logger").asText("");
        JsonNode wanted = body.path("level");
        boolean known = wanted.isTextual() && LoggerLevels.isLevel(wanted.asText());
        boolean takesBack = wanted.isNull() && !name.equals(LoggerLevels.ROOT);
        if (!NAME.matcher(name).matches() || !(known || takesBack) || body.size() != 2) {
            return Json.refuse(
                    StatusCodes.BAD_REQUEST,
                    "Expected a body like {\"logger\":\"barnabas.partition\",\"level\":\"DEBUG\"}. The logger is root,"
                            + " or begins with barnabas, akka or org.apache.kafka. The level is OFF, ERROR, WARN, INFO,"
                            + " DEBUG or TRACE, or null to remove it, except for root.");
        }
        if (known && loggers.own().size() >= LEVELS_MAX && !loggers.own().containsKey(name)) {
            return Json.refuse(
                    StatusCodes.BAD_REQUEST, "Too many loggers have their own level. Limit: " + LEVELS_MAX + ".");
        }
        loggers.set(name, known ? wanted.asText() : null);
        Visitor.changes(request, auditLog).logLevelsChanged(List.of(name));
        return CompletableFuture.completedFuture(Json.ok(new ClusterViews.LogLevels(loggers.own())));
    }
}
