package turtlelab.features.process;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.TestTimeouts;
import turtlelab.features.base.Waits;
import turtlelab.labctl.timeline.Timeline;
import turtlelab.labctl.timeline.TimelineText;

/** One run of a program that a scenario has started. Only its {@link #marks} may be used concurrently. */
public final class BackgroundProcess {
    /** The shell's exit codes for a program that is not executable, or not found. */
    public static final List<Integer> NOT_STARTED = List.of(126, 127);

    /** How long a process has for its shutdown. */
    public static final Duration STOP_TIMEOUT = TestTimeouts.ofSeconds(20);

    /** Enough for the shell to report that. */
    private final Deadline startup = Deadline.in(TestTimeouts.ofSeconds(1), Clock.SYSTEM);

    private final String name;
    private final String client;
    private final String script;
    private final ProcessGroup group;
    private final LineRecorder recorder;
    private final OutputMarks marks;
    private boolean isExitExpected;

    /** Starts a shell command. Takes the process's name in the scenario, and its name as a client of the lab. */
    public BackgroundProcess(String name, String client, ShellScript shell, Timeline timeline, OutputMarks marks) {
        this.marks = marks;
        this.name = name;
        this.client = client;
        this.script = shell.text();
        this.recorder = new LineRecorder(timeline, name, script);
        this.group = ProcessGroup.startSupervised(shell, recorder);
    }

    public String name() {
        return name;
    }

    public String client() {
        return client;
    }

    public String script() {
        return script;
    }

    public ProcessGroup group() {
        return group;
    }

    public boolean isRunning() {
        return group.await(Duration.ZERO).isEmpty();
    }

    /** Waits until the timeline has all that it printed before this time. */
    public void awaitOutputUntil(Duration time) {
        var deadline = Deadline.in(STOP_TIMEOUT, Clock.SYSTEM);
        if (!Waits.get(() -> deadline.await(Duration.ofMillis(2), () -> recorder.hasReadUntil(time)))) {
            throw new IllegalStateException("the output of the process %s cannot be read".formatted(name));
        }
    }

    public OutputMarks marks() {
        return marks;
    }

    /** Notes that a step ends it, or checks its exit. */
    public void expectExit() {
        isExitExpected = true;
    }

    /** Fails if it exits within this time, because its program cannot be started. */
    public void requireStarted(Duration limit) {
        var code = group.await(limit);
        if (code.isPresent() && NOT_STARTED.contains(code.getAsInt())) {
            throw group.outputView()
                    .failure("the process %s could not start its program (exit code %d)"
                            .formatted(name, code.getAsInt()));
        }
    }

    /** Describes an exit that no step caused or checked; fails if it never started. */
    public Optional<String> findUnexpectedExit() {
        if (isExitExpected) {
            return Optional.empty();
        }
        requireStarted(startup.left());
        return group.await(Duration.ZERO).stream()
                .mapToObj(it -> "the process %s exited with %d, which no step expected%s"
                        .formatted(name, it, describeLastLine()))
                .findFirst();
    }

    /** The end of a sentence about its exit; empty if it has printed nothing. */
    public String describeLastLine() {
        var lines = group.output().strip().lines().toList();
        return lines.isEmpty() ? "" : "; its last line: " + TimelineText.shorten(lines.getLast());
    }
}
