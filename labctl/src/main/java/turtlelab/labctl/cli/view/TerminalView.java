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
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.EventJson;
import turtlelab.classroom.event.Seen;
import turtlelab.classroom.journal.Journal;
import turtlelab.classroom.picture.Screen;
import turtlelab.join.text.Printable;
import turtlelab.labctl.cli.open.Session;
import turtlelab.labctl.render.Table;
import turtlelab.labctl.render.Terminal;

/**
 * A live view for the terminal: a table that is redrawn in place, or one line per event if the output is not a terminal.
 */
final class TerminalView {
    private static final int LATEST = 8;
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());
    private static final String HOME = "\033[H";
    private static final String CLEAR_LINE = "\033[K\n";
    private static final String CLEAR_BELOW = "\033[J";

    private final Session session;
    private final boolean json;
    private final Deque<String> latest = new ArrayDeque<>();

    TerminalView(Session session, boolean json) {
        this.session = session;
        this.json = json;
    }

    /**
 * Runs until the view session is over, or stdout is closed.
 */
    void show(Vigil vigil) throws InterruptedException {
        var out = session.streams().out();
        for (long last = 0; !vigil.isOver() && !out.checkError(); ) {
            var news = vigil.journal().news(last);
            last = news.last();
            if (json) {
                news.events().stream().map(EventJson::write).forEach(out::println);
            } else if (isScreen()) {
                out.print(screen(news));
            } else {
                news.events().stream().flatMap(TerminalView::told).forEach(out::println);
            }
            session.surroundings().time().pause(PAUSE);
        }
    }

    private boolean isScreen() {
        return session.terminal().live() && Terminal.isOutput(session.streams());
    }

    private String screen(Journal.News news) {
        news.events().stream().flatMap(it -> line(it).stream()).forEach(latest::addFirst);
        while (latest.size() > LATEST) {
            latest.removeLast();
        }
        int width = session.terminal().width() - 1;
        var screen = new Screen(news.picture());
        var table = new Table(Screen.HEADINGS.toArray(String[]::new));
        screen.rows().forEach(row -> table.row(row.toArray(String[]::new)));
        return Stream.of(screen.head(), List.of(""), table.lines(width), List.of(""), latest)
                .flatMap(Collection::stream)
                .map(it -> fitted(visible(it), width) + CLEAR_LINE)
                .collect(Collectors.joining("", HOME, CLEAR_BELOW));
    }

    /**
 * Without a table, the cluster's summary caption is also printed as a line.
 */
    private static Stream<String> told(Seen seen) {
        var line =
                seen.event() instanceof Event.Caption(var text) && !text.isEmpty()
                        ? Optional.of(stamped(seen, text))
                        : line(seen);
        return line.map(TerminalView::visible).stream();
    }

    private static Optional<String> line(Seen seen) {
        return Screen.line(seen.event()).map(it -> stamped(seen, it));
    }

    private static String stamped(Seen seen, String text) {
        return CLOCK.format(Instant.ofEpochMilli(seen.at())) + " " + text;
    }

    /**
 * Escapes control characters, so that a key cannot control the terminal.
 */
    static String visible(String text) {
        return Printable.spelt(text);
    }

    private static String fitted(String line, int width) {
        return line.length() <= width ? line : line.substring(0, width - 1) + "…";
    }
}
