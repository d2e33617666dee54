package barnabas.management.http;

import static akka.http.javadsl.server.Directives.method;
import static akka.http.javadsl.server.Directives.path;
import static akka.http.javadsl.server.Directives.reject;
import static akka.http.javadsl.server.PathMatchers.integerSegment;
import static akka.http.javadsl.server.PathMatchers.segment;

import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.server.PathMatcher0;
import akka.http.javadsl.server.PathMatcher1;
import akka.http.javadsl.server.PathMatcher2;
import akka.http.javadsl.server.Route;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * One operation of the management port: a method, a path and a route. It takes only a {@link Guarded} route, so a route
 * that does not name its permission does not compile.
 */
public final class Endpoint {

    /** {@code /api/topics/TOPIC}. */
    public static final PathMatcher1<String> TOPIC_PATH = api("topics").slash(segment());

    /** {@code /api/topics/TOPIC/partitions/N}. */
    public static final PathMatcher2<String, Integer> PARTITION_PATH =
            TOPIC_PATH.slash("partitions").slash(integerSegment());

    /** {@code /api/groups/GROUP}. */
    public static final PathMatcher1<String> GROUP_PATH = api("groups").slash(PathNames.name());

    private final Route route;

    private Endpoint(Route route) {
        this.route = route;
    }

    /** The path {@code /api/NAME}. */
    public static PathMatcher0 api(String name) {
        return segment("api").slash(name);
    }

    public static Endpoint get(PathMatcher0 matcher, Guarded route) {
        return new Endpoint(path(matcher, () -> on(HttpMethods.GET, route)));
    }

    public static <A> Endpoint get(PathMatcher1<A> matcher, Function<A, Guarded> route) {
        return new Endpoint(path(matcher, a -> on(HttpMethods.GET, route.apply(a))));
    }

    public static <A, B> Endpoint get(PathMatcher2<A, B> matcher, BiFunction<A, B, Guarded> route) {
        return new Endpoint(path(matcher, (a, b) -> on(HttpMethods.GET, route.apply(a, b))));
    }

    public static Endpoint post(PathMatcher0 matcher, Guarded route) {
        return new Endpoint(path(matcher, () -> on(HttpMethods.POST, route)));
    }

    public static <A> Endpoint post(PathMatcher1<A> matcher, Function<A, Guarded> route) {
        return new Endpoint(path(matcher, a -> on(HttpMethods.POST, route.apply(a))));
    }

    public static <A, B> Endpoint post(PathMatcher2<A, B> matcher, BiFunction<A, B, Guarded> route) {
        return new Endpoint(path(matcher, (a, b) -> on(HttpMethods.POST, route.apply(a, b))));
    }

    public static <A> Endpoint patch(PathMatcher1<A> matcher, Function<A, Guarded> route) {
        return new Endpoint(path(matcher, a -> on(HttpMethods.PATCH, route.apply(a))));
    }

    public static <A> Endpoint delete(PathMatcher1<A> matcher, Function<A, Guarded> route) {
        return new Endpoint(path(matcher, a -> on(HttpMethods.DELETE, route.apply(a))));
    }

    /** Sealed, so that a body of the wrong type is refused here, and is not offered to routes with other permissions. */
    private static Route on(HttpMethod method, Guarded route) {
        return method(method, () -> route.route().seal());
    }

    /** Rejects a request that none of the endpoints matches. */
    public static Route anyOf(List<Endpoint> endpoints) {
        return endpoints.stream().map(endpoint -> endpoint.route).reduce(reject(), Route::orElse);
    }
}
