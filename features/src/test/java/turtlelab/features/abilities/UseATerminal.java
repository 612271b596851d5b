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
import turtlelab.features.stage.Stage;
import turtlelab.features.stage.Typed;
import turtlelab.labctl.cert.Bearer;

/**
 * The Screenplay ability to run labctl's etcdctl, including background commands.
 */
public final class UseATerminal implements Ability, HasTeardown {

    private final Stage stage;
    private final Map<Task, Typed> running = new LinkedHashMap<>();
    private String lease = "";
    private Optional<NodeSpec> first = Optional.empty();

    /**
 * A command that runs until it is stopped.
 */
    public enum Task {
        WATCHING,
        KEEPING_ALIVE,
        LOCKING
    }

    public UseATerminal(Stage stage) {
        this.stage = stage;
    }

    public static UseATerminal as(Actor actor) {
        return actor.abilityTo(UseATerminal.class);
    }

    /**
 * Runs a command to completion; returns its output if it succeeded.
 */
    public Optional<String> tryTo(String... words) {
        return Typed.at(toTheLab(), words).result();
    }

    /**
 * Runs a command that must succeed.
 * @throws AssertionError if it fails
 */
    public String type(String... words) {
        var typed = Typed.at(toTheLab(), words);
        return typed.result()
                .orElseThrow(
                        () -> new AssertionError(String.join(" ", words) + ": " + typed.said()));
    }

    /**
 * Makes later commands try this node first.
 */
    public void prefer(NodeSpec turtle) {
        first = Optional.of(turtle);
    }

    /**
 * Starts a background command.
 */
    public void begin(Task task, String... words) {
        running.put(task, Typed.at(toTheLab(), words));
    }

    /**
 * Starts a command in a separate process, which can be killed.
 */
    public void beginApart(Task task, String... words) {
        running.put(task, Typed.apart(toTheLab(), words));
    }

    /**
 * The latest command started for this task.
 * @throws IllegalStateException if there is none
 */
    public Typed running(Task task) {
        var typed = running.get(task);
        if (typed == null) throw new IllegalStateException("nobody is " + task);
        return typed;
    }

    private List<String> toTheLab() {
        var live = stage.lab().live();
        var all = Stream.concat(first.stream(), live.lab().nodes().stream()).distinct();
        var endpoints =
                "--endpoints="
                        + all.map(it -> live.urls(it).client()).collect(Collectors.joining(","));
        var files = live.authority().files(Bearer.ROOT);
        return live.lab().tls()
                ? List.of(
                        endpoints,
                        "--cacert=" + files.authorities(),
                        "--cert=" + files.certificate(),
                        "--key=" + files.key())
                : List.of(endpoints);
    }

    /** Notes the lease that was granted last. */
    public void hold(String id) {
        lease = id;
    }

    public String lease() {
        return lease;
    }

    @Override
    public void tearDown() {
        running.values().forEach(Typed::kill);
    }

    @Override
    public String toString() {
        return "use a terminal";
    }
}
