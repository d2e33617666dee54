package barnabas.management.schemas;

import akka.http.javadsl.model.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * One method and path of the registry.
 *
 * @param pattern the segments of the path. One in braces matches any segment, and gives it a name
 */
record Route(String method, List<String> pattern, Function<Call, CompletionStage<HttpResponse>> handler) {
    /** @param line such as <code>GET /subjects/{subject}/versions</code> */
    static Route of(String line, Function<Call, CompletionStage<HttpResponse>> handler) {
        List<String> parts = List.of(line.split(" ?/"));
        return new Route(parts.get(0), parts.subList(1, parts.size()), handler);
    }

    /** A route that always has the same answer. */
    static Route constant(String line, Object body) {
        return of(line, call -> CompletableFuture.completedFuture(RegistryJson.ok(body)));
    }

    boolean matches(List<String> path) {
        return path.size() == pattern.size()
                && IntStream.range(0, path.size())
                        .allMatch(at -> isArgument(at) || pattern.get(at).equals(path.get(at)));
    }

    Map<String, String> argumentsIn(List<String> path) {
        Map<String, String> arguments = new HashMap<>();
        for (int at = 0; at < path.size(); at++) {
            if (isArgument(at)) {
                arguments.put(pattern.get(at).substring(1, pattern.get(at).length() - 1), path.get(at));
            }
        }
        return arguments;
    }

    private boolean isArgument(int at) {
        return pattern.get(at).startsWith("{");
    }

    boolean hasBody() {
        return method.equals("POST") || method.equals("PUT");
    }
}
