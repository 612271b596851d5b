package turtlelab.node.http.gateway.websocket;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.websocket.server.JettyServerUpgradeRequest;
import org.eclipse.jetty.ee10.websocket.server.JettyServerUpgradeResponse;
import org.eclipse.jetty.ee10.websocket.server.JettyWebSocketServerContainer;
import org.eclipse.jetty.ee10.websocket.server.config.JettyWebSocketServletContainerInitializer;
import turtlelab.node.listener.http.ClientConnection;

/** The WebSocket routes of all gateway calls, for clients such as browsers. */
public final class WebSocketRoutes {
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(60);

    /** How a browser, which cannot set headers, sends a token. */
    private static final Pattern TOKEN = Pattern.compile("Bearer, *([^ ,]+)");

    private final Map<String, JsonCall> calls = new LinkedHashMap<>();
    private final int maxMessageBytes;

    /**
     * Creates an empty route table.
     *
     * @param maxMessageBytes in bytes; a longer message closes its connection
     */
    public WebSocketRoutes(int maxMessageBytes) {
        this.maxMessageBytes = maxMessageBytes;
    }

    public void add(String path, JsonCall call) {
        calls.put(path, call);
    }

    /** Registers the routes. */
    public void addTo(ServletContextHandler context) {
        JettyWebSocketServletContainerInitializer.configure(context, (_, container) -> addTo(container));
    }

    private void addTo(JettyWebSocketServerContainer container) {
        container.setMaxTextMessageSize(maxMessageBytes);
        container.setMaxBinaryMessageSize(maxMessageBytes);
        container.setMaxFrameSize(maxMessageBytes);
        container.setIdleTimeout(IDLE_TIMEOUT);
        calls.forEach((path, call) -> container.addMapping(path, (request, response) -> open(request, response, call)));
    }

    private static WebSocketHandler open(
            JettyServerUpgradeRequest request, JettyServerUpgradeResponse response, JsonCall call) {
        var protocols = request.getSubProtocols();
        if (!protocols.isEmpty()) {
            response.setAcceptedSubProtocol(protocols.getFirst());
        }
        return new WebSocketHandler(headers(request), call, ClientConnection.of(request.getHttpServletRequest()));
    }

    private static Map<String, String> headers(JettyServerUpgradeRequest request) {
        var headers = new HashMap<String, String>();
        request.getHeaders().forEach((name, values) -> headers.put(name, values.getFirst()));
        var token = TOKEN.matcher(String.join(", ", request.getSubProtocols()));
        if (token.matches()) {
            headers.put("Authorization", "Bearer " + token.group(1));
        }
        return headers;
    }
}
