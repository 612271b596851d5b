package turtlelab.labctl.dns.provider;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import turtlelab.common.base.Clock;
import turtlelab.common.base.IoErrors;
import turtlelab.drivers.exec.LabException;

/**
 * A JSON client for a Cloudflare-compatible DNS API. It retries with backoff on status 429 and on
 * server errors, after which a call may or may not have taken effect.
 */
final class CloudDnsClient {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration BACKOFF = Duration.ofSeconds(1);
    private static final Duration MAX_RETRY_AFTER = Duration.ofSeconds(30);
    private static final int MAX_ATTEMPTS = 5;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int FIRST_SERVER_ERROR = 500;
    private static final Set<Integer> RECORD_EXISTS = Set.of(81_057, 81_058);
    private static final Set<Integer> NO_SUCH_RECORD = Set.of(81_044);

    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();
    private final String base;
    private final CloudDnsProvider.Account account;
    private final Clock time;

    CloudDnsClient(CloudDnsProvider.Account account, Clock time) {
        this.base = account.base().replaceAll("/+$", "");
        this.account = account;
        this.time = time;
    }

    JsonNode get(String path) {
        return call(request("GET", path, null), Set.of(), () -> false);
    }

    /**
     * Creates a record.
     *
     * @param exists asked after a server error, so that the record is not created twice
     */
    void post(String path, Map<String, ?> body, BooleanSupplier exists) {
        call(request("POST", path, body), RECORD_EXISTS, exists);
    }

    void put(String path, Map<String, ?> body) {
        call(request("PUT", path, body), Set.of(), () -> false);
    }

    /** Deletes a record, unless it is gone already. */
    void delete(String path) {
        call(request("DELETE", path, null), NO_SUCH_RECORD, () -> false);
    }

    private HttpRequest request(String method, String path, @Nullable Map<String, ?> body) {
        var request = HttpRequest.newBuilder(URI.create(base + path)).timeout(REQUEST_TIMEOUT);
        account.headers().forEach(request::header);
        return request.header("Content-Type", "application/json")
                .method(
                        method,
                        body == null
                                ? BodyPublishers.noBody()
                                : BodyPublishers.ofString(JSON.valueToTree(body).toString()))
                .build();
    }

    /**
     * The {@code result} of a successful call.
     *
     * @param harmless the error codes which say that there is nothing left to do
     * @param isDone whether an attempt that got a server error has taken effect
     */
    private JsonNode call(HttpRequest request, Set<Integer> harmless, BooleanSupplier isDone) {
        try {
            for (int tries = 1; ; tries++) {
                var response = http.send(request, BodyHandlers.ofString());
                boolean hasFailed = response.statusCode() >= FIRST_SERVER_ERROR;
                if (tries == MAX_ATTEMPTS || !(hasFailed || response.statusCode() == TOO_MANY_REQUESTS)) {
                    return result(response, harmless);
                }
                time.pause(retryAfter(response).orElse(BACKOFF.multipliedBy(tries)));
                if (hasFailed && isDone.getAsBoolean()) {
                    return MissingNode.getInstance();
                }
            }
        } catch (IOException e) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    "the DNS API at %s cannot be reached: %s".formatted(base, IoErrors.describe(e)),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabException(LabException.Kind.UNAVAILABLE, "interrupted", e);
        }
    }

    /** The delay from Retry-After. Fails on a long delay instead of waiting silently. */
    private static Optional<Duration> retryAfter(HttpResponse<?> response) {
        var pause = response.headers()
                .firstValue("retry-after")
                .filter(it -> it.matches("[0-9]{1,9}"))
                .map(it -> Duration.ofSeconds(Long.parseLong(it)));
        if (pause.isPresent() && pause.get().compareTo(MAX_RETRY_AFTER) > 0) {
            throw LabException.unavailable("the DNS API %s: repeat the command in %d s"
                    .formatted(
                            response.statusCode() == TOO_MANY_REQUESTS ? "has had too many requests" : "is unavailable",
                            pause.get().toSeconds()));
        }
        return pause;
    }

    private JsonNode result(HttpResponse<String> response, Set<Integer> harmless) {
        var body = read(response.body());
        var errors = body.path("errors");
        if (body.path("success").asBoolean()
                || harmless.contains(errors.path(0).path("code").asInt())) {
            return body.path("result");
        }
        var request = response.request();
        throw LabException.unavailable("the DNS API refuses %s %s: %s"
                .formatted(
                        request.method(),
                        request.uri().toString().substring(base.length()),
                        errors.isEmpty() ? "status " + response.statusCode() : errors));
    }

    private static JsonNode read(String body) {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException _) {
            return MissingNode.getInstance();
        }
    }
}
