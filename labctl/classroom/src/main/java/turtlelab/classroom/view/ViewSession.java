package turtlelab.classroom.view;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.classroom.action.CommandConsole;
import turtlelab.classroom.command.LabWorkspace;
import turtlelab.classroom.console.TypedCommandRunner;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.incident.run.IncidentEventSource;
import turtlelab.classroom.journal.EventJournal;
import turtlelab.classroom.journal.EventLogFile;
import turtlelab.classroom.journal.RunRecording;
import turtlelab.classroom.lesson.run.CourseEventSource;
import turtlelab.classroom.lesson.run.LessonEventSource;
import turtlelab.classroom.page.ViewBackend;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.classroom.view.source.LabChanges;
import turtlelab.classroom.view.source.LabMonitor;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.StdStreams;
import turtlelab.etcdctl.client.GrpcWarmUp;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.render.Terminal;

/** One run of {@code labctl view}: it observes a lab, and decides when to exit. */
public final class ViewSession implements AutoCloseable {
    private static final Duration HEARTBEAT = Duration.ofSeconds(1);

    /** Bridges the gap between a {@code down} and an immediate {@code up}. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final LabWorkspace workspace;
    private final Optional<TypedCommandRunner> confined;
    private final Clock time;
    private final Optional<Deadline> end;
    private final EventJournal journal;
    private final LabActionExecutor actions;
    private final Supplier<Path> recordingFile;
    private final RunRecording recording;
    private final LabChanges changes = new LabChanges();
    private Optional<LabMonitor> observer = Optional.empty();
    private Optional<LiveLab> lab = Optional.empty();
    private Optional<Long> lastInUse = Optional.empty();
    private volatile Optional<CommandConsole> console = Optional.empty();

    /** Kept for a console that is attached after the sources have begun. */
    private volatile Optional<LabEvent> latestLesson = Optional.empty();

    public ViewSession(LabWorkspace workspace, Optional<Duration> limit) {
        this(workspace, limit, Optional.empty());
    }

    /** A view whose buttons are confined by this runner, if there is one. */
    public ViewSession(LabWorkspace workspace, Optional<Duration> limit, Optional<TypedCommandRunner> confined) {
        this.workspace = workspace;
        this.confined = confined;
        var _ = workspace.find(); // fail early on a bad option or a damaged record
        time = workspace.session().context().time();
        end = limit.map(it -> Deadline.in(it, time));
        var wall = InstantSource.system();
        var eventLog = new EventLogFile(workspace.folder().eventLog());
        var folder = workspace.folder();
        recordingFile = () -> ProgressStore.recordingOf(folder);
        recording = new RunRecording(recordingFile);
        journal = new EventJournal(
                wall,
                time,
                HEARTBEAT,
                eventLog.andThen(it -> recording.add(it, journal().view())).andThen(it -> tellConsole(it.event())));
        journal.restore(eventLog.read(wall.instant()));
        actions = new LabActionExecutor(journal, this::endpoint, this::runAndSignal);
    }

    /** Starts observing, which keeps a small machine busy for a moment. */
    public void begin() {
        var folder = workspace.folder();
        var programs = workspace.session().context().programLocator();
        var sources = List.of(
                new LessonEventSource(folder, this::currentLab, programs, confined.isPresent(), changes.any()),
                new CourseEventSource(folder, programs, changes.setup()),
                new IncidentEventSource(folder, changes.setup()));
        var files = new ArrayList<>(new ProgressStore(folder).listChangingFiles());
        files.add(folder.path());
        files.add(new IncidentStore(folder).file());
        observer = Optional.of(new LabMonitor(this::currentLab, journal, time, sources, changes, files));
    }

    public EventJournal journal() {
        return journal;
    }

    /** Prepares for a page, whose buttons and command box call the nodes from this process. */
    public ViewBackend toBackend(CommandConsole console) {
        GrpcWarmUp.start();
        this.console = Optional.of(console);
        latestLesson.ifPresent(this::tellConsole);
        return new ViewBackend(journal, actions, console, recordingFile);
    }

    public boolean isOver() {
        return isLabGone() || end.filter(Deadline::isOver).isPresent();
    }

    /** Whether the lab is gone for good; a lesson replacing its lab does not count. */
    public boolean isLabGone() {
        var view = journal.view();
        if (!view.nodes().isEmpty() || view.hasLesson() || actions.isBusy()) {
            lastInUse = Optional.of(time.nanos());
        }
        return lastInUse.filter(it -> time.since(it).compareTo(GRACE) > 0).isPresent();
    }

    private void tellConsole(LabEvent event) {
        if (event instanceof LabEvent.Lesson lesson && lesson.controls().isPresent()) {
            latestLesson = Optional.of(lesson);
            console.ifPresent(
                    it -> it.followLesson(lesson.name(), lesson.controls().get().began()));
        }
    }

    /** Cached while the lab's record is unchanged, to reuse its connections. */
    private synchronized Optional<LiveLab> currentLab() {
        if (!workspace.folder().recorded().equals(lab.map(LiveLab::spec))) {
            lab = workspace.find();
        }
        return lab;
    }

    private String endpoint(String name) {
        var live = currentLab().orElseGet(workspace.finder()::existing);
        return live.endpoint(live.spec().node(name));
    }

    /** The effect of a button is shown without waiting for the next scan of the lab's files. */
    private LabActionExecutor.RunResult runAndSignal(List<String> args) {
        try {
            return run(args);
        } finally {
            changes.signalSetup();
        }
    }

    private LabActionExecutor.RunResult run(List<String> args) {
        var output = new ByteArrayOutputStream();
        var print = new PrintStream(output, true, UTF_8);
        if (confined.isPresent()) {
            try {
                int exit = confined.get().runAction(args, print);
                return new LabActionExecutor.RunResult(exit, confined.get().shortenPaths(output.toString(UTF_8)));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return new LabActionExecutor.RunResult(ExitCodes.INTERRUPTED, "");
            }
        }
        var session = workspace.session();
        var environment = new HashMap<>(session.environment());
        environment.keySet().removeIf(it -> it.matches("ETCDCTL_(ENDPOINTS|API)"));
        environment.putIfAbsent("ETCDCTL_DIAL_TIMEOUT", "5s"); // gRPC may still be loading
        var quiet = session.with(new StdStreams(InputStream.nullInputStream(), print, print), Terminal.none())
                .with(environment)
                .in(workspace.folder().path().resolveSibling(""));
        return new LabActionExecutor.RunResult(workspace.interpreter().call(quiet, args), output.toString(UTF_8));
    }

    @Override
    public void close() {
        observer.ifPresent(LabMonitor::close);
        recording.close();
    }
}
