package turtlelab.classroom.host;

import com.fasterxml.jackson.databind.JsonNode;
import io.javalin.http.Context;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import turtlelab.classroom.page.ViewBackend;
import turtlelab.classroom.room.message.RoomJson;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.roster.JoinCode;
import turtlelab.classroom.web.PageServer;
import turtlelab.classroom.web.WebException;
import turtlelab.classroom.web.WebRoutes;
import turtlelab.classroom.web.WebSite;

/** The server of a hosted class: a page to join, and the view of each seat behind its token. */
public final class ClassServer implements AutoCloseable {
    /** The port of a class that names none. */
    public static final int DEFAULT_PORT = 7381;

    private static final Map<String, String> PAGES = Map.of("/", "/host/index.html", "/seat", "/page/index.html");

    private final PageServer server;
    private final JoinCode code;

    /**
     * Starts listening.
     *
     * @throws IOException if it cannot; the message names the fix
     */
    public ClassServer(
            InetSocketAddress where,
            Optional<SSLContext> tls,
            Optional<URI> publicUrl,
            String code,
            SeatDirectory seats)
            throws IOException {
        var joinCode = new JoinCode(code);
        this.code = joinCode;
        var site = new WebSite(PAGES, tls, publicUrl, Optional.of(seats::open));
        server = PageServer.start(where, site, PageServer.IDLE_TIMEOUT, routes -> {
            ViewBackend.register(routes, seats::open);
            routes.change("/present", (_, http) -> WebRoutes.sendJson(http, Map.of()));
            routes.enter("/join", SeatMessage.MAX_BYTES, (body, http) -> join(body, http, joinCode, seats));
        });
    }

    private static void join(JsonNode body, Context http, JoinCode code, SeatDirectory seats) {
        var join = RoomJson.read(body, SeatMessage.Join.class);
        code.verify(
                InetAddress.ofLiteral(http.req().getRemoteAddr()),
                join.code(),
                InstantSource.system().millis());
        if (join.name().isEmpty()) {
            throw new WebException(400, "Enter a name, so that the trainer can find you.");
        }
        WebRoutes.sendJson(http, Map.of("token", seats.join(join.name())));
    }

    /** What participants open. A browser does not send what follows {@code #}. */
    public String link() {
        return server.origin() + "/#code=" + code.code();
    }

    /** The page of the seat that has this token. */
    public String seatLink(String token) {
        return server.origin() + "/seat#token=" + token;
    }

    @Override
    public void close() {
        server.close();
    }
}
