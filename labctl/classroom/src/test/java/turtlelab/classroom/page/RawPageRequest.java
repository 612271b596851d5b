package turtlelab.classroom.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import turtlelab.common.base.TestTimeouts;

/** A raw HTTP request to a test's server, since HTTP clients do not allow setting Host. */
final class RawPageRequest {
    private static final int TIMEOUT_MILLIS = TestTimeouts.millis(30_000);

    private final int port;
    private final String line;
    private final Map<String, String> headers = new LinkedHashMap<>();
    private String body = "";

    RawPageRequest(URI server, String method, String path) {
        this.port = server.getPort();
        this.line = method + " " + path + " HTTP/1.0";
        headers.put("Host", server.getAuthority());
    }

    /** A mutating request as the page sends it. */
    static RawPageRequest change(URI server, String path, String json) {
        var pageRequest = new RawPageRequest(server, "POST", path).withTokenOf(server);
        pageRequest.body = json;
        return pageRequest
                .with("Origin", "http://" + server.getAuthority())
                .with("Content-Type", "application/json")
                .with("Content-Length", String.valueOf(json.getBytes(UTF_8).length));
    }

    RawPageRequest withTokenOf(URI server) {
        return with("Authorization", "Bearer " + server.getFragment().replace("token=", ""));
    }

    RawPageRequest with(String header, String value) {
        headers.put(header, value);
        return this;
    }

    RawPageRequest without(String header) {
        headers.remove(header);
        return this;
    }

    /** Reads the whole response. */
    Response response() throws IOException {
        try (var socket = send()) {
            var parts = new String(socket.getInputStream().readAllBytes(), UTF_8);
            var halves = parts.split("\r\n\r\n", 2);
            return new Response(halves[0], halves[1]);
        }
    }

    /** Reads the response up to the end of its first server-sent event. */
    static Response beginning(Socket socket) throws IOException {
        var lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        return new Response(paragraph(lines), paragraph(lines));
    }

    Response beginning() throws IOException {
        try (var socket = send()) {
            return beginning(socket);
        }
    }

    Socket send() throws IOException {
        var text = new StringBuilder(line).append("\r\n");
        headers.forEach((name, value) -> text.append(name + ": " + value + "\r\n"));
        var socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.getOutputStream().write((text + "\r\n" + body).getBytes(UTF_8));
        return socket;
    }

    private static String paragraph(BufferedReader lines) throws IOException {
        var text = new StringBuilder();
        for (var line = lines.readLine(); line != null && !line.isEmpty(); ) {
            text.append(line).append('\n');
            line = lines.readLine();
        }
        return text.toString();
    }

    record Response(String head, String body) {
        int status() {
            return Integer.parseInt(head.split(" ", -1)[1]);
        }
    }
}
