package barnabas.management.doctor;

import static akka.http.javadsl.server.Directives.completeWithFuture;
import static barnabas.management.http.Endpoint.api;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Guarded.requiresOnCluster;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.Uri;
import barnabas.management.http.Api;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Json;
import barnabas.management.http.Subject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** {@code GET /api/doctor} returns the findings of {@code barnabas doctor}, as far as a broker can tell them. */
public final class DoctorApi implements Subject {
    /** Counts from the request, and is below the console's timeout. Later checks are reported as not made. */
    private static final Duration TIME_MAX = Duration.ofSeconds(12);

    private static final int WAITING_MAX = 4;

    private final Function<HttpRequest, Api> apiOfVisitor;

    /**
     * The checks wait for routes, so they must not occupy the threads of the routes. The thread ends when it is idle.
     */
    private final Executor thread =
            new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(WAITING_MAX), checks -> {
                Thread doctor = new Thread(checks, "barnabas-doctor");
                doctor.setDaemon(true);
                return doctor;
            });

    /** @param apiOfVisitor the routes, with the permissions of the visitor who has sent a request */
    public DoctorApi(Function<HttpRequest, Api> apiOfVisitor) {
        this.apiOfVisitor = apiOfVisitor;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(get(api("doctor"), requiresOnCluster(DESCRIBE, request -> completeWithFuture(check(request)))));
    }

    private CompletionStage<HttpResponse> check(HttpRequest request) {
        ApiReader reader = reader(apiOfVisitor.apply(request), System.nanoTime() + TIME_MAX.toNanos());
        try {
            return CompletableFuture.supplyAsync(() -> check(reader), thread);
        } catch (RejectedExecutionException full) {
            return Json.refuse(StatusCodes.TOO_MANY_REQUESTS, "Too many requests wait for these checks. Try again.");
        }
    }

    private static HttpResponse check(ApiReader reader) {
        try {
            return Json.ok(new ClusterChecks(reader, new DoctorReport()).run());
        } catch (ApiReader.RequestFailed unavailable) {
            return Json.failure(StatusCodes.SERVICE_UNAVAILABLE, unavailable.sentence());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }

    private static ApiReader reader(Api api, long untilNanos) {
        return path -> {
            try {
                long leftNanos = untilNanos - System.nanoTime();
                if (leftNanos <= 0) {
                    throw new TimeoutException();
                }
                Api.Answer answer =
                        api.get(Uri.create(path)).toCompletableFuture().get(leftNanos, TimeUnit.NANOSECONDS);
                if (!answer.isOk()) {
                    throw new ApiReader.RequestFailed(answer.status(), answer.error());
                }
                return answer.tree();
            } catch (TimeoutException late) {
                throw new ApiReader.RequestFailed(
                        ApiReader.RequestFailed.NO_RESPONSE,
                        "The checks did not finish within " + TIME_MAX.toSeconds() + " seconds.");
            } catch (ExecutionException failed) {
                throw new ApiReader.RequestFailed(
                        ApiReader.RequestFailed.NO_RESPONSE, path + " has failed: " + failed.getCause());
            }
        };
    }
}
