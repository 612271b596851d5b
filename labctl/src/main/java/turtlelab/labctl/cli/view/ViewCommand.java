package turtlelab.labctl.cli.view;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.classroom.page.ViewServer;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.Given;
import turtlelab.labctl.cli.open.LabOptions;

/** {@code labctl view}. */
@Command(
        name = "view",
        header = "Show the cluster live in a browser, with buttons to break and heal it.",
        description =
                "Runs until Ctrl-C, until the lab is down, or until the page has been unused for an hour. It may be started before the lab.",
        footer = {
            "%nExamples:",
            "  labctl view",
            "  labctl view --terminal",
            "  labctl view --json --for 1m >events.jsonl"
        })
public final class ViewCommand implements Callable<Integer> {
    private static final int USUAL_PORT = 8079;
    private static final int LAST_PORT = 65_535;
    private static final Duration UNREAD = Duration.ofHours(1);
    private static final Duration PAUSE = Duration.ofMillis(200);

    @Mixin private final LabOptions options = new LabOptions();

    @Option(names = "--terminal", description = "A live table here, instead of the page.")
    private boolean terminal;

    @Option(names = "--json", description = "Each event as a line of JSON, instead of the page.")
    private boolean json;

    @Option(names = "--no-open", description = "Only print the page's address.")
    private boolean noOpen;

    @Option(
            names = "--listen",
            paramLabel = "ADDRESS",
            description = "The address to listen on, for a tablet or a projector (default: loopback).")
    private @Nullable String listen;

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "Default: " + USUAL_PORT + ", or a free port if that is in use.")
    private @Nullable Integer port;

    @Option(names = "--for", paramLabel = "DURATION", description = "Exit after this long.")
    private @Nullable String length;

    @Override
    public Integer call() throws InterruptedException {
        if ((terminal || json) && (listen != null || port != null || (terminal && json))) {
            throw Given.wrong("choose one: the page (--listen, --port), --terminal or --json");
        }
        var limit = Optional.ofNullable(length).map(it -> Given.duration("--for", it));
        try (var vigil = new Vigil(options, limit)) {
            if (terminal || json) {
                vigil.begin();
                new TerminalView(options.session(), json).show(vigil);
            } else {
                serve(vigil);
            }
            if (vigil.isLabGone()) {
                tell("The lab is down.");
            }
        }
        return ExitCodes.OK;
    }

    private void serve(Vigil vigil) throws InterruptedException {
        var session = options.session();
        var host = host();
        try (var server = listen(host, vigil);
                var browser = new Browser(session)) {
            session.streams().out().println(server.address());
            vigil.begin();
            if (!host.isLoopbackAddress()) {
                tell("Anyone with this address can break the lab. Traffic is not encrypted.");
            }
            boolean opened = !noOpen && browser.open(server.address());
            tell(
                    (opened ? "The page opens in your browser." : "Open this address in a browser.")
                            + " Ctrl-C ends the view; the lab runs on.");
            while (!vigil.isOver()) {
                if (server.unread().compareTo(UNREAD) > 0) {
                    tell("The page has been unused for an hour.");
                    return;
                }
                session.surroundings().time().pause(PAUSE);
            }
        }
    }

    private InetAddress host() {
        var name = listen == null ? options.session().host() : listen;
        try {
            return InetAddress.getByName(name);
        } catch (UnknownHostException _) {
            throw Given.wrong(
                    "--listen %s: name an address of this machine, and the port by --port"
                            .formatted(name));
        }
    }

    private ViewServer listen(InetAddress host, Vigil vigil) {
        if (port == null) {
            try {
                return listen(host, USUAL_PORT, vigil);
            } catch (LabFailure _) { // a second view, most likely
                return listen(host, 0, vigil);
            }
        }
        if (port < 0 || port > LAST_PORT) {
            throw Given.wrong("--port %d: use 1 to %d, or 0 for any".formatted(port, LAST_PORT));
        }
        return listen(host, port, vigil);
    }

    private static ViewServer listen(InetAddress host, int port, Vigil vigil) {
        try {
            var where = new InetSocketAddress(host, port);
            return ViewServer.start(where, vigil.journal(), vigil.hands());
        } catch (IOException e) {
            throw new LabFailure(LabFailure.Kind.UNAVAILABLE, String.valueOf(e.getMessage()), e);
        }
    }

    private void tell(String line) {
        options.session().streams().err().println(line);
    }
}
