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
import org.jspecify.annotations.Nullable;
import turtlelab.common.base.Clock;
import turtlelab.common.base.IoErrors;
import turtlelab.drivers.exec.LabException;

/** A JSON client for a Cloudflare-compatible DNS API. It retries with backoff on status 429. */
final class CloudDnsClient {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration BACKOFF = Duration.ofSeconds(1);
    private static final Duration MAX_RETRY_AFTER = Duration.ofSeconds(30);
    private static final int MAX_ATTEMPTS = 5;
    private static final int TOO_MANY_REQUESTS = 429;

    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();
    private final String base;
    private final Credentials credentials;
    private final Clock time;

    /** The API credentials. The key is never printed. */
    record Credentials(String email, String key) {
        @Override
        public String toString() {
            return email;
        }
    }

    /**
     * Creates a client.
     *
     * @param base such as {@code https://api.cloudflare.com/client/v4}
     */
    CloudDnsClient(String base, Credentials credentials, Clock time) {
        this.base = base.replaceAll("/+$", "");
        this.credentials = credentials;
        this.time = time;
    }

    JsonNode get(String path) {
        return call("GET", path, null);
    }

    JsonNode post(String path, Map<String, ?> body) {
        return call("POST", path, body);
    }

    JsonNode put(String path, Map<String, ?> body) {
        return call("PUT", path, body);
    }

    JsonNode delete(String path) {
        return call("DELETE", path, null);
    }

    /** The {@code result} of a successful call. */
    private JsonNode call(String method, String path, @Nullable Map<String, ?> body) {
        var request =
                HttpRequest.newBuilder(URI.create(base + path))
                        .timeout(REQUEST_TIMEOUT)
                        .header("X-Auth-Email", credentials.email())
                        .header("X-Auth-Key", credentials.key())
                        .header("Content-Type", "application/json")
                        .method(
                                method,
                                body == null
                                        ? BodyPublishers.noBody()
                                        : BodyPublishers.ofString(
                                                JSON.valueToTree(body).toString()))
                        .build();
        try {
            for (int tries = 1; ; tries++) {
                var response = http.send(request, BodyHandlers.ofString());
                if (response.statusCode() != TOO_MANY_REQUESTS || tries == MAX_ATTEMPTS) {
                    return result(method + " " + path, read(response.body()));
                }
                time.pause(retryAfter(response).orElse(BACKOFF.multipliedBy(tries)));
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
        var pause =
                response.headers()
                        .firstValue("retry-after")
                        .filter(it -> it.matches("[0-9]{1,9}"))
                        .map(it -> Duration.ofSeconds(Long.parseLong(it)));
        if (pause.isPresent() && pause.get().compareTo(MAX_RETRY_AFTER) > 0) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    "the DNS API has had too many requests: repeat the command in %d s"
                            .formatted(pause.get().toSeconds()));
        }
        return pause;
    }

    private static JsonNode result(String call, JsonNode response) {
        if (!response.path("success").asBoolean()) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    "the DNS API refuses %s: %s"
                            .formatted(call, response.path("errors").toString()));
        }
        return response.path("result");
    }

    private static JsonNode read(String body) {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException _) {
            return MissingNode.getInstance();
        }
    }
}
