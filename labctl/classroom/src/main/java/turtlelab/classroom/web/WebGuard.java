package turtlelab.classroom.web;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.Objects;
import java.util.regex.Pattern;

/** The security checks for a request. Each throws {@link WebException} on failure. */
record WebGuard(WebListener listener, WebToken token, WebSite site) {

    private static final Pattern JSON_TYPE = Pattern.compile("(?i)application/json\\s*(;.*)?");
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** Rejects unknown Host headers (DNS rebinding) and CORS preflights. */
    void admit(Context http) {
        var host = header(http, "Host");
        if (!listener.acceptsHost(host)
                && site.publicUrl()
                        .filter(it -> it.getAuthority().equalsIgnoreCase(host))
                        .isEmpty()) {
            throw new WebException(421, "Open the address that labctl has printed.");
        }
        if (http.req().getMethod().equals("OPTIONS")) {
            throw new WebException(403, "Other sites may not call this one.");
        }
    }

    void requireMethod(Context http, String wanted) {
        if (!http.req().getMethod().equals(wanted)) {
            http.header("Allow", wanted);
            throw new WebException(405, "Use the method " + wanted + ".");
        }
    }

    void requireReadAccess(Context http) {
        if (!listener.local() || site.tokenCheck().isPresent()) {
            requireToken(http);
        }
    }

    void requireToken(Context http) {
        if (site.tokenCheck().isPresent()) {
            site.tokenCheck().get().accept(WebRoutes.tokenOf(http));
        } else if (!token.matches(WebRoutes.tokenOf(http))) {
            http.header("WWW-Authenticate", "Bearer");
            throw new WebException(401, "Open the address that labctl has printed, with its token.");
        }
    }

    void requireSameOrigin(Context http) {
        var origin = header(http, "Origin");
        if (!origin.equalsIgnoreCase(site.scheme() + "://" + header(http, "Host"))
                && site.publicUrl()
                        .filter(it -> it.toString().equalsIgnoreCase(origin))
                        .isEmpty()) {
            throw new WebException(403, "Only the page itself may change something.");
        }
    }

    void requireNoOrigin(Context http) {
        if (http.header("Origin") != null) {
            throw new WebException(403, "This is for labctl, not for a browser.");
        }
    }

    JsonNode body(Context http, int maxBytes) throws IOException {
        if (!JSON_TYPE.matcher(header(http, "Content-Type")).matches()) {
            throw new WebException(415, "Send application/json.");
        }
        var bytes = http.req().getInputStream().readNBytes(maxBytes + 1);
        if (bytes.length > maxBytes) {
            throw new WebException(413, "Send " + maxBytes + " bytes at most.");
        }
        try {
            var tree = JSON.readTree(bytes);
            if (!tree.isObject()) {
                throw new WebException(400, "Send one JSON object.");
            }
            return tree;
        } catch (JacksonException _) {
            throw new WebException(400, "Send one JSON object.");
        }
    }

    private static String header(Context http, String name) {
        return Objects.requireNonNullElse(http.header(name), "");
    }
}
