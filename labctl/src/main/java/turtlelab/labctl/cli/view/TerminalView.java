package turtlelab.labctl.cli.view;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.classroom.event.EventJson;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.TimedEvent;
import turtlelab.classroom.journal.EventJournal;
import turtlelab.classroom.state.ViewTable;
import turtlelab.classroom.view.ViewSession;
import turtlelab.common.text.Printable;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.Terminal;
import turtlelab.labctl.render.TerminalTable;

/**
 * A live view for the terminal: a table that is redrawn in place, or one line per event if the
 * output is not a terminal.
 */
final class TerminalView {
    private static final int MAX_EVENTS = 8;
    private static final Duration REFRESH_INTERVAL = Duration.ofMillis(100);
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());
    private static final String HOME = "\033[H";
    private static final String CLEAR_LINE = "\033[K\n";
    private static final String CLEAR_BELOW = "\033[J";

    private final CliSession session;
    private final boolean json;
    private final Deque<String> latest = new ArrayDeque<>();

    TerminalView(CliSession session, boolean json) {
        this.session = session;
        this.json = json;
    }

    /** Runs until the view session is over, or stdout is closed. */
    void show(ViewSession view) throws InterruptedException {
        var out = session.streams().out();
        for (long last = 0; !view.isOver() && !out.checkError(); ) {
            var update = view.journal().poll(last);
            last = update.last();
            if (json) {
                update.events().stream().map(EventJson::write).forEach(out::println);
            } else if (isScreen()) {
                out.print(screen(update));
            } else {
                update.events().stream().flatMap(TerminalView::plainLine).forEach(out::println);
            }
            session.context().time().pause(REFRESH_INTERVAL);
        }
    }

    private boolean isScreen() {
        return session.terminal().live() && Terminal.isOutput(session.streams());
    }

    private String screen(EventJournal.Update update) {
        update.events().stream().flatMap(it -> line(it).stream()).forEach(latest::addFirst);
        while (latest.size() > MAX_EVENTS) {
            latest.removeLast();
        }
        int width = session.terminal().width() - 1;
        var viewTable = new ViewTable(update.view());
        var table =
                new TerminalTable(ViewTable.HEADINGS.toArray(String[]::new)).withOptional("APPLIED", "WRITTEN", "LOG");
        viewTable.rows().forEach(row -> table.row(row.toArray(String[]::new)));
        return Stream.of(viewTable.head(), List.of(""), table.lines(width), List.of(""), latest)
                .flatMap(Collection::stream)
                .map(it -> fitted(escape(it), width) + CLEAR_LINE)
                .collect(Collectors.joining("", HOME, CLEAR_BELOW));
    }

    /** Without a table, the cluster's summary caption is also printed as a line. */
    private static Stream<String> plainLine(TimedEvent timedEvent) {
        var line = timedEvent.event() instanceof LabEvent.Caption(var text) && !text.isEmpty()
                ? Optional.of(stamped(timedEvent, text))
                : line(timedEvent);
        return line.map(TerminalView::escape).stream();
    }

    private static Optional<String> line(TimedEvent timedEvent) {
        return ViewTable.line(timedEvent.event()).map(it -> stamped(timedEvent, it));
    }

    private static String stamped(TimedEvent timedEvent, String text) {
        return CLOCK.format(Instant.ofEpochMilli(timedEvent.at())) + " " + text;
    }

    /** Escapes control characters, so that a key cannot control the terminal. */
    static String escape(String text) {
        return Printable.escaped(text);
    }

    private static String fitted(String line, int width) {
        return line.length() <= width ? line : line.substring(0, width - 1) + "…";
    }
}
