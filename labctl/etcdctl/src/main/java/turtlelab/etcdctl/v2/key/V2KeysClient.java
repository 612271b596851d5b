package turtlelab.etcdctl.v2.key;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import turtlelab.common.base.LightJson;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.http.V2HttpRequest;
import turtlelab.etcdctl.http.V2Reply;
import turtlelab.etcdctl.http.V2StreamingReply;
import turtlelab.etcdctl.v2.client.V2Invocation;
import turtlelab.etcdctl.v2.client.V2UnavailableException;

/** A client for {@code /v2/keys}; an error ends the command with exit code 4. */
final class V2KeysClient {

    private static final int SERVER_FAILED = 4;
    private static final int OK = 200;
    private static final int CREATED = 201;

    private static final String NOT_FOUND = "100";

    private final V2Invocation v2Invocation;

    V2KeysClient(V2Invocation v2Invocation) {
        this.v2Invocation = v2Invocation;
    }

    V2KeyEvent get(String key, Map<String, String> query) {
        return event(V2HttpRequest.get(path(key, query)));
    }

    V2KeyEvent put(String key, Map<String, String> query, Map<String, String> fields) {
        return event(V2HttpRequest.form(V2HttpRequest.Method.PUT, path(key, query), new TreeMap<>(fields)));
    }

    V2KeyEvent post(String key, Map<String, String> fields) {
        var path = path(key, Map.of());
        return event(V2HttpRequest.form(V2HttpRequest.Method.POST, path, new TreeMap<>(fields)));
    }

    V2KeyEvent delete(String key, Map<String, String> query) {
        return event(V2HttpRequest.delete(path(key, query)));
    }

    /**
     * Opens a long poll, whose headers arrive at once.
     *
     * @param query the parameters besides {@code wait}
     */
    V2StreamingReply await(String key, Map<String, String> query) throws InterruptedException {
        var all = new TreeMap<>(query);
        all.put("wait", "true");
        try {
            return v2Invocation.cluster().watch(V2HttpRequest.get(path(key, all)));
        } catch (V2UnavailableException e) {
            throw new CtlException(SERVER_FAILED, e.text());
        }
    }

    private V2KeyEvent event(V2HttpRequest request) {
        try {
            return event(v2Invocation.cluster().send(request));
        } catch (V2UnavailableException e) {
            throw new CtlException(SERVER_FAILED, e.text());
        }
    }

    /** Parses a response into an event. */
    V2KeyEvent event(V2Reply reply) {
        var json = LightJson.parse(reply.body()).filter(LightJson::isObject);
        if (json.isPresent() && (reply.status() == OK || reply.status() == CREATED)) {
            return V2KeyEvent.of(json.get(), reply.index());
        }
        throw new CtlException(
                SERVER_FAILED,
                "Error:  "
                        + json.map(this::errorText)
                                .orElseGet(() -> v2Invocation.cluster().explainNoJson(reply)));
    }

    private String errorText(LightJson json) {
        var code = json.at("errorCode").text();
        var key = json.at("cause").text();
        var hint = code.equals(NOT_FOUND) ? v2Invocation.hint(key) : Optional.<String>empty();
        return "%s: %s (%s) [%s]"
                        .formatted(
                                code,
                                json.at("message").text(),
                                key,
                                json.at("index").text())
                + hint.map(it -> "\n" + it).orElse("");
    }

    private static String path(String key, Map<String, String> query) {
        var suffix = query.isEmpty() ? "" : "?" + V2HttpRequest.encoded(query);
        return "/v2/keys" + encoded(key.startsWith("/") ? key : "/" + key) + suffix;
    }

    /** The key in a path, its slashes kept but for doubled ones. */
    private static String encoded(String key) {
        return Arrays.stream(key.replaceAll("/+", "/").split("/", -1))
                .map(V2HttpRequest::segment)
                .collect(Collectors.joining("/"));
    }
}
