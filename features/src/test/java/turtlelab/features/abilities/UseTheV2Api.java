package turtlelab.features.abilities;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import net.serenitybdd.screenplay.Ability;
import net.serenitybdd.screenplay.Actor;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.fixture.LabSlot;
import turtlelab.features.fixture.ScenarioTimeouts;
import turtlelab.labctl.lab.NodeUrls;

/** The Screenplay ability to call etcd's v2 API. It remembers the last outcome. */
public final class UseTheV2Api implements Ability {

    private static final Duration TIMEOUT = ScenarioTimeouts.ofSeconds(20);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final ObjectMapper JSON = new ObjectMapper();

    private final LabSlot slot;
    private String lastOutcome = "";
    private Optional<CompletableFuture<String>> waiting = Optional.empty();

    public UseTheV2Api(LabSlot slot) {
        this.slot = slot;
    }

    public static UseTheV2Api as(Actor actor) {
        return actor.abilityTo(UseTheV2Api.class);
    }

    /** The outcome of the last request: {@code done}, or the error. */
    public String lastOutcome() {
        return lastOutcome;
    }

    /** Sends a request to a node and returns the JSON response. */
    public JsonNode send(NodeSpec turtle, String method, String key, String form) {
        try {
            var answer = HTTP.send(request(turtle, method, key, form), BodyHandlers.ofString());
            var json = parse(answer.body());
            lastOutcome = json.path("message").asText("done");
            return json;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Starts a watch on a node; returns when the response begins. */
    public void await(NodeSpec turtle, String key, String more) {
        var request = request(turtle, "GET", key, "wait=true" + more);
        var begun = HTTP.sendAsync(request, BodyHandlers.ofInputStream()).join();
        waiting = Optional.of(CompletableFuture.supplyAsync(() -> readAll(begun.body())));
    }

    /** Waits for the watched value, up to the timeout. */
    public String watchedValue(Duration limit) {
        var event = waiting.orElseThrow().orTimeout(limit.toMillis(), MILLISECONDS).join();
        return parse(event).path("node").path("value").asText();
    }

    private HttpRequest request(NodeSpec turtle, String method, String key, String form) {
        var live = slot.lab().live();
        var url = NodeUrls.of(live.lab(), live.driver(), turtle).client() + "/v2/keys" + key;
        boolean inBody = method.equals("PUT") || method.equals("POST");
        return HttpRequest.newBuilder(URI.create(inBody ? url : url + "?" + form))
                .timeout(TIMEOUT)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .method(method, inBody ? BodyPublishers.ofString(form) : BodyPublishers.noBody())
                .build();
    }

    /** Encodes a form parameter. */
    public static String parameter(String name, String value) {
        return name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    private static String readAll(InputStream body) {
        try (body) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode parse(String body) {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException e) {
            throw new AssertionError("no JSON: " + body, e);
        }
    }

    @Override
    public String toString() {
        return "speak the v2 API";
    }
}
