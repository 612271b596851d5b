package turtlelab.features.abilities;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.serenitybdd.screenplay.Ability;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.HasTeardown;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.fixture.LabSlot;
import turtlelab.features.fixture.RunningEtcdctl;
import turtlelab.labctl.cert.CertSubject;

/** The Screenplay ability to run labctl's etcdctl, including background commands. */
public final class UseATerminal implements Ability, HasTeardown {

    private final LabSlot slot;
    private final Map<Task, RunningEtcdctl> running = new LinkedHashMap<>();
    private String lease = "";
    private Optional<NodeSpec> first = Optional.empty();

    /** A command that runs until it is stopped. */
    public enum Task {
        WATCHING,
        KEEPING_ALIVE,
        LOCKING
    }

    public UseATerminal(LabSlot slot) {
        this.slot = slot;
    }

    public static UseATerminal as(Actor actor) {
        return actor.abilityTo(UseATerminal.class);
    }

    /** Runs a command to completion; returns its output if it succeeded. */
    public Optional<String> tryRun(String... args) {
        return RunningEtcdctl.inProcess(connectionFlags(), args).result();
    }

    /**
     * Runs a command that must succeed.
     *
     * @throws AssertionError if it fails
     */
    public String run(String... args) {
        var runningEtcdctl = RunningEtcdctl.inProcess(connectionFlags(), args);
        return runningEtcdctl
                .result()
                .orElseThrow(
                        () ->
                                new AssertionError(
                                        String.join(" ", args) + ": " + runningEtcdctl.output()));
    }

    /** Makes later commands try this node first. */
    public void prefer(NodeSpec turtle) {
        first = Optional.of(turtle);
    }

    /** Starts a background command. */
    public void begin(Task task, String... args) {
        running.put(task, RunningEtcdctl.inProcess(connectionFlags(), args));
    }

    /** Starts a command in a separate process, which can be killed. */
    public void beginInChildProcess(Task task, String... args) {
        running.put(task, RunningEtcdctl.forked(connectionFlags(), args));
    }

    /**
     * The latest command started for this task.
     *
     * @throws IllegalStateException if there is none
     */
    public RunningEtcdctl running(Task task) {
        var runningEtcdctl = running.get(task);
        if (runningEtcdctl == null) throw new IllegalStateException("nobody is " + task);
        return runningEtcdctl;
    }

    private List<String> connectionFlags() {
        var live = slot.lab().live();
        var all = Stream.concat(first.stream(), live.lab().nodes().stream()).distinct();
        var endpoints =
                "--endpoints="
                        + all.map(it -> live.urls(it).client()).collect(Collectors.joining(","));
        var files = live.authority().files(CertSubject.ROOT);
        return live.lab().tls()
                ? List.of(
                        endpoints,
                        "--cacert=" + files.caFile(),
                        "--cert=" + files.certificate(),
                        "--key=" + files.key())
                : List.of(endpoints);
    }

    /** Notes the lease that was granted last. */
    public void rememberLease(String id) {
        lease = id;
    }

    public String lease() {
        return lease;
    }

    @Override
    public void tearDown() {
        running.values().forEach(RunningEtcdctl::kill);
    }

    @Override
    public String toString() {
        return "use a terminal";
    }
}
