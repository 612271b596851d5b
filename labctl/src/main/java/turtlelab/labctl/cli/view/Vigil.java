package turtlelab.labctl.cli.view;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import turtlelab.classroom.journal.Diary;
import turtlelab.classroom.journal.Journal;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;
import turtlelab.join.base.Streams;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lesson.LessonSource;
import turtlelab.labctl.render.Terminal;
import turtlelab.labctl.view.LabHands;
import turtlelab.labctl.view.source.Lookout;

/**
 * One run of {@code labctl view}: it observes a lab, and decides when to exit.
 */
final class Vigil implements AutoCloseable {
    private static final Duration BEAT = Duration.ofSeconds(1);

    /**
 * Bridges the gap between a {@code down} and an immediate {@code up}.
 */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final LabOptions options;
    private final Clock time;
    private final Optional<Deadline> end;
    private final Journal journal;
    private final LabHands hands;
    private Optional<Lookout> lookout = Optional.empty();
    private Optional<LiveLab> lab = Optional.empty();
    private Optional<Long> lastInUse = Optional.empty();

    Vigil(LabOptions options, Optional<Duration> limit) {
        this.options = options;
        var _ = options.ifRaised(); // fail early on a bad option or a damaged record
        time = options.session().surroundings().time();
        end = limit.map(it -> Deadline.in(it, time));
        var wall = InstantSource.system();
        var diary = new Diary(options.folder().story());
        journal = new Journal(wall, time, BEAT, diary);
        journal.recall(diary.read(wall.instant()));
        hands = new LabHands(journal, this::endpoint, this::run);
    }

    /**
 * Starts observing, which keeps a small machine busy for a moment.
 */
    void begin() {
        var lessons = new LessonSource(options.folder(), this::raised);
        lookout = Optional.of(new Lookout(this::raised, journal, time, List.of(lessons)));
    }

    Journal journal() {
        return journal;
    }

    LabHands hands() {
        return hands;
    }

    boolean isOver() {
        return isLabGone() || end.filter(Deadline::isOver).isPresent();
    }

    /**
 * Whether the lab is gone for good; a lesson replacing its lab does not count.
 */
    boolean isLabGone() {
        var picture = journal.picture();
        if (!picture.nodes().isEmpty() || picture.hasLesson() || hands.areBusy()) {
            lastInUse = Optional.of(time.nanos());
        }
        return lastInUse.filter(it -> time.since(it).compareTo(GRACE) > 0).isPresent();
    }

    /**
 * Cached while the lab's record is unchanged, to reuse its connections.
 */
    private synchronized Optional<LiveLab> raised() {
        if (!options.folder().raised().equals(lab.map(LiveLab::lab))) {
            lab = options.ifRaised();
        }
        return lab;
    }

    private String endpoint(String name) {
        var live = raised().orElseGet(options::raised);
        return live.endpoint(live.lab().node(name));
    }

    private LabHands.Ran run(List<String> words) {
        var said = new ByteArrayOutputStream();
        var print = new PrintStream(said, true, UTF_8);
        var session = options.session();
        var environment = new HashMap<>(session.environment());
        environment.keySet().removeIf(it -> it.matches("ETCDCTL_(ENDPOINTS|API)"));
        environment.putIfAbsent("ETCDCTL_DIAL_TIMEOUT", "5s"); // the first call loads all of gRPC
        var quiet =
                session.with(
                                new Streams(InputStream.nullInputStream(), print, print),
                                Terminal.none())
                        .with(environment)
                        .in(options.folder().path().resolveSibling(""));
        return new LabHands.Ran(options.caller().call(quiet, words), said.toString(UTF_8));
    }

    @Override
    public void close() {
        lookout.ifPresent(Lookout::close);
    }
}
