package turtlelab.features.steps;

import static turtlelab.features.steps.StepParameters.theLab;
import static turtlelab.features.steps.StepParameters.theOperator;
import static turtlelab.features.steps.StepParameters.theWarnings;

import io.cucumber.java.Before;
import io.cucumber.java.Scenario;
import io.cucumber.java.en.When;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.features.abilities.RunProcesses;
import turtlelab.features.lab.RunSettings;
import turtlelab.features.process.BackgroundProcess;
import turtlelab.features.tasks.InjectFaults;
import turtlelab.features.tasks.ScenarioScriptTarget;
import turtlelab.labctl.fault.SupportedFaults;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.schedule.ApplicationScript;
import turtlelab.labctl.fault.schedule.ApplicationScript.OptionalFault;
import turtlelab.labctl.fault.schedule.RandomScript;
import turtlelab.labctl.fault.schedule.ScriptCatalog;
import turtlelab.labctl.fault.schedule.ScriptParser;
import turtlelab.labctl.lab.status.ClusterProbe;

/** Steps that run many faults, at random or from a script; one instance per scenario. */
@StepDoc("Random faults and fault scripts")
public final class ScriptSteps {
    /** Keeps the seeds of a scenario's further random steps apart from those of the next repetitions. */
    private static final long SEED_STRIDE = 1L << 32;

    private int randomSteps;
    private @Nullable Scenario scenario;

    @Before
    public void remember(Scenario current) {
        scenario = current;
    }

    @StepDoc(
            order = 1,
            traits = StepDoc.Trait.RANDOM_FAULTS,
            value = "Injects faults into the cluster and the running processes, chosen by the run's seed, and heals"
                    + " them. Each process in turn is cut off for a third of this time, at most about a minute.")
    @When("random faults are injected for {duration}")
    public void injectRandom(Duration length) throws InterruptedException {
        injectRandomWith(Set.of(), length);
    }

    @StepDoc(
            order = 2,
            traits = StepDoc.Trait.RANDOM_FAULTS,
            value = "Adds `client outages`, `process pauses` or `fast clocks`, or several with `and`."
                    + " With client outages, each process gets those that it can meet, after its restarts,"
                    + " and the last one may stay until the lab is healed."
                    + " Only fencing protects against the other two, and fast clocks need turtled.")
    @When("random faults including {extras} are injected for {duration}")
    public void injectRandomWith(Set<OptionalFault> extras, Duration length) throws InterruptedException {
        if (length.toSeconds() < 1 || length.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("random faults need a time from 1 second to 24 hours");
        }
        var lab = theLab();
        if (extras.contains(OptionalFault.FAST_CLOCK)) {
            InjectFaults.skipUnlessPossible(lab, FaultSpec.parse(ApplicationScript.FAST_CLOCK));
        }
        boolean hasOutages = extras.contains(OptionalFault.CLIENT_OUTAGE);
        var cluster = new RandomScript(
                RunSettings.current().seed() + SEED_STRIDE * randomSteps++,
                length,
                new ClusterProbe(lab.live()).examine().voters(),
                it -> lab.allows(it)
                        && new SupportedFaults(lab.live()).allowsAtRandom(it)
                        // To a client, the loss of a member's data is only a slow kill.
                        && !(hasOutages && it.kind().effect() == FaultKind.Effect.DAMAGE));
        var clients = RunProcesses.as(theOperator()).all().stream()
                .filter(BackgroundProcess::isRunning)
                .map(BackgroundProcess::client)
                .toList();
        theWarnings().noteRandomFaults();
        var target = createTarget();
        target.run(ApplicationScript.generate(cluster, clients, extras));
        var lasting = ApplicationScript.pickLastingOutage(cluster.seed(), clients);
        if (hasOutages && lasting.isPresent()) {
            target.inject(lasting.get(), true);
        }
    }

    @StepDoc(
            order = 3,
            traits = StepDoc.Trait.TAKES_SCRIPT_NAME,
            value = "Runs a built-in script or a file, such as the one that a failure leaves to replay, and heals"
                    + " its faults. It can also `kill`, `stop`, `restart` and `pause` a started process.")
    @When("the fault script {string} is run")
    public void runNamed(String name) throws InterruptedException {
        createTarget().run(new ScriptCatalog(RunSettings.current().session().folder()).script(name));
    }

    @StepDoc(order = 4, traits = StepDoc.Trait.TAKES_SCRIPT_TEXT, value = "The same with a doc string.")
    @When("this fault script is run:")
    public void runDocString(String text) throws InterruptedException {
        createTarget().run(ScriptParser.parse("the script", text));
    }

    private ScenarioScriptTarget createTarget() {
        Consumer<String> progress = it -> Objects.requireNonNull(scenario).log(ScenarioHooks.FAULT + it);
        return new ScenarioScriptTarget(theLab(), RunProcesses.as(theOperator()), progress);
    }
}
