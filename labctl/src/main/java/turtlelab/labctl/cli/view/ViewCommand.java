package turtlelab.labctl.cli.view;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.classroom.console.CommandBox;
import turtlelab.classroom.console.CommandGate;
import turtlelab.classroom.page.ViewBackend;
import turtlelab.classroom.page.ViewServer;
import turtlelab.classroom.view.ViewSession;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl view}. */
@Command(
        name = "view",
        header = "Show the cluster live in a browser, with buttons to break and heal it.",
        description = "Runs until Ctrl-C, until the lab is down, or until the page has been unused for an hour."
                + " It may be started before the lab.",
        footer = {
            "%nExamples:",
            "  labctl view",
            "  labctl view --terminal",
            "  labctl view --export figure8.html",
            "  labctl view --json --for 1m >events.jsonl"
        })
public final class ViewCommand implements Callable<Integer> {
    private static final int DEFAULT_PORT = 8079;
    private static final int MAX_PORT = 65_535;
    private static final Duration IDLE_TIMEOUT = Duration.ofHours(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    @Mixin
    private final LabOptions options = new LabOptions();

    @Option(names = "--terminal", description = "Show a live table in the terminal, instead of serving the page.")
    private boolean terminal;

    @Option(names = "--json", description = "Print each event as a line of JSON, instead of serving the page.")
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
            description = "The port of the page (default: " + DEFAULT_PORT + ", or a free port if that is in use).")
    private @Nullable Integer port;

    @Option(names = "--for", paramLabel = "DURATION", description = "Exit after this long.")
    private @Nullable String length;

    @Option(
            names = "--export",
            paramLabel = "FILE",
            description = "Write what a view has recorded of this lab or lesson as one HTML file, and exit."
                    + " With --for, record that long first.")
    private @Nullable Path export;

    @Override
    public Integer call() throws InterruptedException {
        if ((terminal || json) && (listen != null || port != null || (terminal && json))) {
            throw OptionValues.invalid("choose one: the page (--listen, --port), --terminal or --json");
        }
        var limit = Optional.ofNullable(length).map(it -> OptionValues.duration("--for", it));
        if (export != null) {
            if (terminal || json || listen != null || port != null) {
                throw OptionValues.invalid("--export shows nothing: combine it only with --for");
            }
            new ReplayExporter(options).export(export, limit);
            return ExitCodes.OK;
        }
        try (var _ = options.openLog("view");
                var view = new ViewSession(options.workspace(), limit)) {
            if (terminal || json) {
                view.begin();
                new TerminalView(options.session(), json).show(view);
            } else {
                serve(view);
            }
            if (view.isLabGone()) {
                printErr("The lab is down.");
            }
        }
        return ExitCodes.OK;
    }

    private void serve(ViewSession view) throws InterruptedException {
        var session = options.session();
        var host = host();
        try (var box = new CommandBox(options.workspace(), CommandGate.OPEN, CommandBox.createLog());
                var server = listen(host, view.toBackend(box));
                var browser = new BrowserOpener(session)) {
            session.streams().out().println(server.address());
            view.begin();
            if (!host.isLoopbackAddress()) {
                printErr("Anyone with this address can break the lab. Traffic is not encrypted.");
            }
            boolean opened = !noOpen && browser.open(server.address());
            printErr((opened ? "The page opens in your browser." : "Open this address in a browser.")
                    + " Ctrl-C ends the view; the lab runs on.");
            while (!view.isOver()) {
                if (server.idleTime().compareTo(IDLE_TIMEOUT) > 0) {
                    printErr("The page has been unused for an hour.");
                    return;
                }
                session.context().time().pause(POLL_INTERVAL);
            }
        }
    }

    private InetAddress host() {
        var name = listen == null ? options.session().host() : listen;
        try {
            return InetAddress.getByName(name);
        } catch (UnknownHostException _) {
            throw OptionValues.invalid(
                    "--listen %s: name an address of this machine, and the port by --port".formatted(name));
        }
    }

    private ViewServer listen(InetAddress host, ViewBackend view) {
        if (port == null) {
            try {
                return listen(host, DEFAULT_PORT, view);
            } catch (LabException _) { // a second view, most likely
                return listen(host, 0, view);
            }
        }
        if (port < 0 || port > MAX_PORT) {
            throw OptionValues.invalid("--port %d: use 1 to %d, or 0 for any".formatted(port, MAX_PORT));
        }
        return listen(host, port, view);
    }

    private static ViewServer listen(InetAddress host, int port, ViewBackend view) {
        try {
            var where = new InetSocketAddress(host, port);
            return ViewServer.start(where, view);
        } catch (IOException e) {
            throw new LabException(LabException.Kind.UNAVAILABLE, String.valueOf(e.getMessage()), e);
        }
    }

    private void printErr(String line) {
        options.session().streams().err().println(line);
    }
}
