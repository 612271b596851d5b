package turtlelab.features.abilities;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.serenitybdd.screenplay.Ability;
import net.serenitybdd.screenplay.Actor;
import net.serenitybdd.screenplay.HasTeardown;
import turtlelab.common.client.ClientCredentials;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.lab.ScenarioLabHolder;
import turtlelab.features.process.RunningEtcdctl;
import turtlelab.features.process.RunningWatch;
import turtlelab.labctl.cert.CertSubject;

/** The Screenplay ability to run labctl's etcdctl, including background commands and watches. */
public final class UseATerminal implements Ability, HasTeardown {

    private final ScenarioLabHolder holder;
    private final UseTheApi api;
    private final Map<Task, RunningEtcdctl> running = new LinkedHashMap<>();
    private final List<RunningEtcdctl> started = new ArrayList<>();
    private final List<RunningWatch> watches = new ArrayList<>();
    private String lease = "";
    private Optional<NodeSpec> first = Optional.empty();

    /** A command that runs until it is stopped. */
    public enum Task {
        KEEPALIVE,
        LOCK
    }

    /** Creates the ability; its commands use the login of the same actor's API. */
    public UseATerminal(ScenarioLabHolder holder, UseTheApi api) {
        this.api = api;
        this.holder = holder;
    }

    public static UseATerminal as(Actor actor) {
        return actor.abilityTo(UseATerminal.class);
    }

    /**
     * Runs a command that must succeed.
     *
     * @throws AssertionError if it fails
     */
    public String run(String... args) {
        return run(connectionFlags(), args);
    }

    /** The same at one node. */
    public String runAt(NodeSpec turtle, String... args) {
        return run(connectionFlags(List.of(turtle)), args);
    }

    private static String run(List<String> flags, String... args) {
        var runningEtcdctl = RunningEtcdctl.inProcess(flags, args);
        return runningEtcdctl
                .result()
                .orElseThrow(() -> new AssertionError(String.join(" ", args) + ": " + runningEtcdctl.output()));
    }

    /** Makes later commands try this node first. */
    public void prefer(NodeSpec turtle) {
        first = Optional.of(holder.lab().live().spec().node(turtle.name()));
    }

    /** Starts a background command. */
    public void begin(Task task, String... args) {
        replace(task, RunningEtcdctl.inProcess(connectionFlags(), args));
    }

    /** Starts a command in a separate process, which can be killed. */
    public void beginInChildProcess(Task task, String... args) {
        replace(task, RunningEtcdctl.forked(connectionFlags(), args));
    }

    private void replace(Task task, RunningEtcdctl command) {
        running.put(task, command);
        started.add(command);
    }

    /**
     * The latest command started for this task.
     *
     * @throws IllegalStateException if there is none
     */
    public RunningEtcdctl running(Task task) {
        var runningEtcdctl = running.get(task);
        if (runningEtcdctl == null)
            throw new IllegalStateException(
                    "no earlier step has started this client's " + task.name().toLowerCase(Locale.ROOT));
        return runningEtcdctl;
    }

    /** Starts etcdctl's watch of a prefix after this revision. Its events are counted instead of printed. */
    public void beginWatch(String prefix, long after) {
        var live = holder.lab().live();
        var credentials = ClientCredentials.of(
                live.tls(CertSubject.CLIENT_NO_CN), api.requests().login());
        var endpoints = preferredNodes().stream().map(live::endpoint).toList();
        watches.add(new RunningWatch(endpoints, credentials, prefix, after));
    }

    /** The latest watch; throws {@link IllegalStateException} if there is none. */
    public RunningWatch watch() {
        if (watches.isEmpty()) {
            throw new IllegalStateException("no earlier step has started this client's watch");
        }
        return watches.getLast();
    }

    private List<NodeSpec> preferredNodes() {
        return Stream.concat(first.stream(), holder.lab().turtles().stream())
                .distinct()
                .toList();
    }

    private List<String> connectionFlags() {
        return connectionFlags(preferredNodes());
    }

    private List<String> connectionFlags(List<NodeSpec> nodes) {
        var live = holder.lab().live();
        var endpoints = "--endpoints=" + nodes.stream().map(live::endpoint).collect(Collectors.joining(","));
        var flags = new ArrayList<>(List.of(endpoints));
        if (live.spec().tls()) {
            var files = live.authority().files(CertSubject.CLIENT_NO_CN);
            flags.add("--cacert=" + files.caFile());
            flags.add("--cert=" + files.certificate());
            flags.add("--key=" + files.key());
        }
        api.requests().login().ifPresent(it -> flags.add("--user=" + it.user() + ":" + it.password()));
        return flags;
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
        started.forEach(RunningEtcdctl::kill);
        watches.forEach(RunningWatch::stop);
    }

    @Override
    public String toString() {
        return "use a terminal";
    }
}
