package turtlelab.features.abilities;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import net.serenitybdd.screenplay.Ability;
import net.serenitybdd.screenplay.Actor;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.http.SimpleHttp;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.base.Waits;
import turtlelab.features.lab.ScenarioLabHolder;
import turtlelab.labctl.cert.CertSubject;

/** The Screenplay ability to call etcd's v2 API. It remembers the last outcome. */
public final class UseTheV2Api implements Ability {

    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(20);

    private final ScenarioLabHolder holder;
    private String lastOutcome = "(no request was sent)";
    private Optional<Future<String>> waiting = Optional.empty();

    public UseTheV2Api(ScenarioLabHolder holder) {
        this.holder = holder;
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
            var json = parse(http().send(request(turtle, method, key, form)).body());
            lastOutcome = json.path("message").asText("done");
            return json;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a watch on a node; returns when the response begins. */
    public void await(NodeSpec turtle, String key, String more) {
        try {
            var body = http().stream(request(turtle, "GET", key, "wait=true" + more));
            var event = new FutureTask<>(() -> readAll(body));
            Thread.ofVirtual().name("v2-watch").start(event);
            waiting = Optional.of(event);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String readAll(InputStream body) throws IOException {
        try (body) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }

    /** Waits for the watched value, up to the timeout. */
    public String watchedValue(Duration limit) {
        var event = waiting.orElseThrow(() -> new IllegalStateException("no v2 watch was started"));
        if (!Waits.until(limit, () -> event.state() == Future.State.SUCCESS)) {
            throw new AssertionError("the v2 watch has received no event");
        }
        return parse(event.resultNow()).path("node").path("value").asText();
    }

    private SimpleHttp http() {
        return SimpleHttp.forMembers(holder.lab().live().tls(CertSubject.ROOT), TIMEOUT);
    }

    private SimpleHttp.Request request(NodeSpec turtle, String method, String key, String form) {
        var live = holder.lab().live();
        var url = live.endpoint(live.spec().node(turtle.name())) + "/v2/keys" + key;
        return method.equals("PUT") || method.equals("POST")
                ? new SimpleHttp.Request(method, url, "application/x-www-form-urlencoded", form)
                : new SimpleHttp.Request(method, url + "?" + form, "", "");
    }

    /** Encodes a form parameter. */
    public static String parameter(String name, String value) {
        return name + "=" + URLEncoder.encode(value, UTF_8);
    }

    private static JsonNode parse(String body) {
        var json = Json.read(body);
        if (!json.isObject()) {
            throw new AssertionError("the v2 API is off, or its response is not JSON: " + body);
        }
        return json;
    }

    @Override
    public String toString() {
        return "use the v2 API";
    }
}
