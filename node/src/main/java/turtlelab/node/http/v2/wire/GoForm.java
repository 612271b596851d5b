package turtlelab.node.http.v2.wire;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a request as Go's {@code ParseForm} sees them: from the query, and for PUT and
 * POST from a body of type {@code application/x-www-form-urlencoded}, which wins. Only the first
 * value of a name counts.
 */
public final class GoForm {
    /** Go's limit for a form body. */
    static final int MAX_BODY = 10 << 20;

    /** Far more than v2 uses; a map of millions would take a hundred times the body's size. */
    static final int MAX_NAMES = 1000;

    private static final String URL_ENCODED = "application/x-www-form-urlencoded";

    private final Map<String, String> values = new LinkedHashMap<>();
    private @Nullable String failure;

    /** The parts of a request that carry parameters. */
    public record Source(boolean usesBody, @Nullable String contentType, Body body, String query) {}

    /** A body that is read only if it holds parameters. */
    public interface Body {
        byte[] read(int maxBytes) throws IOException;
    }

    private GoForm() {}

    /** Parses all parameters. Errors are reported by {@link #failure}. */
    public static GoForm read(Source source) throws IOException {
        var form = new GoForm();
        if (source.usesBody) {
            form.readBody(source);
        }
        form.parse(source.query);
        return form;
    }

    /** The first parse error, with Go's text. */
    public Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** The value; empty when the parameter is absent. */
    public String get(String name) {
        return values.getOrDefault(name, "");
    }

    public Map<String, String> all() {
        return Collections.unmodifiableMap(values);
    }

    private void readBody(Source source) throws IOException {
        var given = source.contentType == null ? "" : source.contentType;
        var type = given.isBlank() ? MediaType.UNKNOWN : MediaType.parse(given);
        if (type.failure().isPresent()) {
            failure = type.failure().get();
            if (!type.essence().equals(URL_ENCODED)) {
                return;
            }
        }
        if (type.essence().equals(URL_ENCODED)) {
            var body = source.body.read(MAX_BODY + 1);
            if (body.length > MAX_BODY) {
                failure = "http: POST too large";
            } else {
                parse(new String(body, StandardCharsets.UTF_8));
            }
        }
    }

    private void parse(String query) {
        @Nullable String first = null;
        for (int from = 0; from <= query.length() && values.size() <= MAX_NAMES; ) {
            int end = query.indexOf('&', from);
            end = end < 0 ? query.length() : end;
            var pair = query.substring(from, end);
            from = end + 1;
            if (pair.contains(";")) {
                first = "invalid semicolon separator in query";
            } else if (!pair.isEmpty()) {
                var error = parsePair(pair);
                first = first == null ? error : first;
            }
        }
        if (values.size() > MAX_NAMES) {
            first = "more than " + MAX_NAMES + " parameters";
        }
        failure = failure == null ? first : failure;
    }

    /** Stores the pair and returns null, or returns the error. */
    private @Nullable String parsePair(String pair) {
        int equals = pair.indexOf('=');
        var name = equals < 0 ? pair : pair.substring(0, equals);
        var value = equals < 0 ? "" : pair.substring(equals + 1);
        var error = GoEscapes.firstBad(name).or(() -> GoEscapes.firstBad(value));
        if (error.isPresent()) {
            return "invalid URL escape " + GoJson.quoted(error.get());
        }
        values.putIfAbsent(GoEscapes.decodeQuery(name), GoEscapes.decodeQuery(value));
        return null;
    }
}
