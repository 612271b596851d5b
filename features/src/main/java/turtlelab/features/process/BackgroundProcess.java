package turtlelab.features.process;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.TestTimeouts;

/** One run of a program that a scenario has started. Used by one thread at a time. */
public final class BackgroundProcess {
    /** The shell's exit codes for a program that is not executable, or not found. */
    public static final List<Integer> NOT_STARTED = List.of(126, 127);

    /** Enough for the shell to report that. */
    private final Deadline startup = Deadline.in(TestTimeouts.ofSeconds(1), Clock.SYSTEM);

    private final String name;
    private final String client;
    private final String script;
    private final ProcessGroup group;
    private long outputAtFault;
    private boolean isExitExpected;

    /** Takes the process's name in the scenario, and its name as a client of the lab. */
    public BackgroundProcess(String name, String client, String script, ProcessGroup group) {
        this.name = name;
        this.client = client;
        this.script = script;
        this.group = group;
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

    /** Notes that a fault begins now. */
    public void markFault() {
        outputAtFault = group.outputSize();
    }

    public ProcessOutput outputSinceFault() {
        return group.outputFrom(outputAtFault);
    }

    /** Notes that a step ends it, or checks its exit. */
    public void expectExit() {
        isExitExpected = true;
    }

    /** Fails if it exits within this time, because its program cannot be started. */
    public void requireStarted(Duration limit) {
        var code = group.await(limit);
        if (code.isPresent() && NOT_STARTED.contains(code.getAsInt())) {
            throw group.outputFrom(0)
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
                .mapToObj(it -> "the process %s exited with %d, which no step expected".formatted(name, it))
                .findFirst();
    }
}
