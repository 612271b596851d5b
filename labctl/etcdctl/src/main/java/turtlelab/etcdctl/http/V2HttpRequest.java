package turtlelab.etcdctl.http;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One request to the v2 API, for any member.
 *
 * @param path with its query, encoded
 * @param body empty for none
 * @param type of the body, empty for none
 * @param shown how {@code --debug} writes the body
 */
public record V2HttpRequest(Method method, String path, String body, String type, String shown) {

    /** The HTTP method. */
    public enum Method {
        GET,
        PUT,
        POST,
        DELETE
    }

    public static V2HttpRequest get(String path) {
        return new V2HttpRequest(Method.GET, path, "", "", "");
    }

    public static V2HttpRequest delete(String path) {
        return new V2HttpRequest(Method.DELETE, path, "", "", "");
    }

    /** Sends fields as a web form does. */
    public static V2HttpRequest form(Method method, String path, SequencedMap<String, String> fields) {
        var body = encoded(fields);
        return new V2HttpRequest(method, path, body, "application/x-www-form-urlencoded", body);
    }

    public static V2HttpRequest json(Method method, String path, String json) {
        return new V2HttpRequest(method, path, json, "application/json", json);
    }

    /** The fields as a query, sorted by name as Go does. */
    public static String encoded(Map<String, String> fields) {
        return new TreeMap<>(fields)
                .entrySet().stream()
                        .map(it -> encoded(it.getKey()) + "=" + encoded(it.getValue()))
                        .collect(Collectors.joining("&"));
    }

    /** One part of a path, slashes in it escaped. */
    public static String segment(String text) {
        return encoded(text).replace("+", "%20");
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Whether it is safe to retry, even with other clients' writes in between. */
    public boolean isRetryable() {
        return method == Method.GET;
    }

    /** A command line that does the same. */
    public String asCurl(String endpoint) {
        var data = shown.isEmpty() ? "" : " -d \"" + shown + "\"";
        return "curl -X " + method + " " + endpoint + path + data;
    }
}
