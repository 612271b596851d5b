package turtlelab.classroom.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.javalin.http.Context;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.Supplier;
import turtlelab.classroom.action.ActionExecutor;
import turtlelab.classroom.action.CommandConsole;
import turtlelab.classroom.action.SeatOverview;
import turtlelab.classroom.journal.EventFeed;
import turtlelab.classroom.journal.RunRecording;
import turtlelab.classroom.web.WebException;
import turtlelab.classroom.web.WebRoutes;

/**
 * The lab behind one view.
 *
 * @param recording gives the file of the run that a replay shows
 */
public record ViewBackend(
        EventStreams streams,
        ActionExecutor actions,
        CommandConsole console,
        Supplier<Path> recording,
        Supplier<SeatOverview> seat) {
    private static final int MAX_TYPED_LENGTH = 8000;

    public ViewBackend(EventFeed feed, ActionExecutor actions, CommandConsole console, Supplier<Path> recording) {
        this(new EventStreams(feed, InstantSource.system()), actions, console, recording, () -> SeatOverview.NONE);
    }

    /** The same view as that of a hosted seat. */
    public ViewBackend inSeat(Supplier<SeatOverview> overview) {
        return new ViewBackend(streams, actions, console, recording, overview);
    }

    /** Adds the routes of the view, for the lab that a request's token selects. */
    public static void register(WebRoutes routes, Function<String, ViewBackend> byToken) {
        Function<Context, ViewBackend> of = http -> byToken.apply(WebRoutes.tokenOf(http));
        routes.read("/events", http -> of.apply(http).streams.serve(http));
        routes.read("/replay", http -> of.apply(http).sendReplay(http));
        routes.change("/what-if", (body, http) -> new ActionEndpoint(of.apply(http).actions).preview(body, http));
        routes.change("/do", (body, http) -> new ActionEndpoint(of.apply(http).actions).perform(body, http));
        routes.change("/console/run", (body, http) -> of.apply(http).console.run(line(body)));
        routes.change("/console/cancel", (body, http) -> of.apply(http).cancel(body));
        routes.change(
                "/overview",
                (_, http) -> WebRoutes.sendJson(http, of.apply(http).seat.get()));
        var reports = new ReportLinks();
        routes.link(ReportLinks.PATH, reports::send);
        routes.change(
                "/console/report",
                (body, http) ->
                        WebRoutes.sendJson(http, reports.create(of.apply(http).findReport(body))));
        routes.change(
                "/console/complete",
                (body, http) -> WebRoutes.sendJson(http, of.apply(http).console.complete(line(body))));
        // Not a plain read: a typed line may hold a password.
        routes.change(
                "/console/poll",
                (body, http) -> WebRoutes.sendJson(http, of.apply(http).pollConsole(body)));
    }

    private CommandConsole.Update pollConsole(JsonNode body) throws InterruptedException {
        streams.markPresent();
        return console.poll(body.path("after").asLong());
    }

    private void cancel(JsonNode body) {
        if (body.has("command")) {
            console.cancel(body.path("command").asLong());
        } else {
            console.cancel();
        }
    }

    private Path findReport(JsonNode body) {
        return console.findReport(body.path("name").asText())
                .orElseThrow(() -> new WebException(404, "That report no longer exists."));
    }

    private static String line(JsonNode body) {
        var line = body.path("line").asText();
        if (line.length() > MAX_TYPED_LENGTH
                || line.replaceAll("\\r?\\n|\\t", "").chars().anyMatch(Character::isISOControl)) {
            throw new WebException(
                    400, "The box takes %d characters at once, and no control characters.".formatted(MAX_TYPED_LENGTH));
        }
        return line;
    }

    private void sendReplay(Context http) throws IOException {
        http.contentType("application/octet-stream")
                .result(ReplayPage.render(RunRecording.read(recording.get())).getBytes(UTF_8));
    }
}
