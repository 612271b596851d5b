package turtlelab.classroom.web;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The security checks for a request. Each throws {@link Refusal} on failure.
 */
record Guard(Door door, Token token) {
    private static final String BEARER = "Bearer ";
    private static final Pattern JSON_TYPE = Pattern.compile("(?i)application/json\\s*(;.*)?");
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

    /**
 * Rejects unknown Host headers (DNS rebinding) and CORS preflights.
 */
    void admit(Context http) {
        if (!door.isCalled(header(http, "Host"))) {
            throw new Refusal(421, "Open the address that labctl has printed.");
        }
        if (http.req().getMethod().equals("OPTIONS")) {
            throw new Refusal(403, "Other sites may not call this one.");
        }
    }

    void method(Context http, String wanted) {
        if (!http.req().getMethod().equals(wanted)) {
            http.header("Allow", wanted);
            throw new Refusal(405, "Use the method " + wanted + ".");
        }
    }

    void reader(Context http) {
        if (!door.local()) {
            owner(http);
        }
    }

    void owner(Context http) {
        var offered = header(http, "Authorization");
        if (!offered.startsWith(BEARER) || !token.is(offered.substring(BEARER.length()))) {
            http.header("WWW-Authenticate", "Bearer");
            throw new Refusal(401, "Open the address that labctl has printed, with its token.");
        }
    }

    void ownPage(Context http) {
        if (!header(http, "Origin").equalsIgnoreCase("http://" + header(http, "Host"))) {
            throw new Refusal(403, "Only the page itself may change something.");
        }
    }

    void noPage(Context http) {
        if (http.header("Origin") != null) {
            throw new Refusal(403, "This is for labctl, not for a browser.");
        }
    }

    JsonNode body(Context http, int mostBytes) throws IOException {
        if (!JSON_TYPE.matcher(header(http, "Content-Type")).matches()) {
            throw new Refusal(415, "Send application/json.");
        }
        var bytes = http.req().getInputStream().readNBytes(mostBytes + 1);
        if (bytes.length > mostBytes) {
            throw new Refusal(413, "Send " + mostBytes + " bytes at most.");
        }
        try {
            var tree = JSON.readTree(bytes);
            if (!tree.isObject()) {
                throw new Refusal(400, "Send one JSON object.");
            }
            return tree;
        } catch (JacksonException _) {
            throw new Refusal(400, "Send one JSON object.");
        }
    }

    private static String header(Context http, String name) {
        return Objects.requireNonNullElse(http.header(name), "");
    }
}
