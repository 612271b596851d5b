package turtlelab.features.steps;

import static turtlelab.features.steps.StepParameters.theOperator;
import static turtlelab.features.steps.StepParameters.theTimeline;
import static turtlelab.features.steps.StepParameters.theWarnings;

import io.cucumber.java.After;
import io.cucumber.java.Scenario;
import io.cucumber.java.Status;
import io.cucumber.java.en.Given;
import io.cucumber.java.en.Then;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import turtlelab.features.abilities.RunCommands;
import turtlelab.features.abilities.RunProcesses;
import turtlelab.features.base.Waits;
import turtlelab.features.process.BackgroundCheck;
import turtlelab.features.timeline.OrderInvariant;
import turtlelab.features.timeline.StateInvariants;
import turtlelab.labctl.fault.model.OutageKind;
import turtlelab.labctl.timeline.OutageSpan;
import turtlelab.labctl.timeline.ProcessState;

/** Steps about all that happens in a scenario, rather than about one moment; one instance per scenario. */
@StepDoc("Invariants")
public final class InvariantSteps {
    private final List<BackgroundCheck> checks = new ArrayList<>();
    /** What is checked again after the last step, by the location of its own step. */
    private final Map<String, Runnable> invariants = new LinkedHashMap<>();

    @StepDoc(
            order = 1,
            traits = StepDoc.Trait.INVARIANT,
            value = "A process is in that state from a line with the first text until a line with the second,"
                    + " or until it exits. A paused process stays in it. The step fails if none has entered the state,"
                    + " and is checked again when the scenario ends.")
    @Then("no two of the processes {processes} were ever between {string} and {string}")
    public void neverOverlap(List<String> names, String entered, String left) {
        states(names, entered, left).requireNoOverlap();
        var location = theWarnings().location();
        invariants.put(location, () -> {
            var states = states(names, entered, left);
            states.requireNoOverlap();
            warnIfNeverHandedOver(location, states);
        });
    }

    /** Other directed faults are left alone, since their point may be that the state stays where it is. */
    private static void warnIfNeverHandedOver(String location, StateInvariants states) {
        var holder = states.findOnlyHolder();
        if (holder.isPresent() && theWarnings().hadRandomFaults()) {
            var problem = "only %s ever printed \"%s\", so the random faults tested no handover"
                    .formatted(holder.get(), states.state().entered());
            theWarnings()
                    .add(
                            location,
                            problem + ": use `random faults including client outages`,"
                                    + " and see that the other processes run and print that text");
        } else if (holder.isPresent() && expiresOnlyOthers(holder.get(), states.processes())) {
            var problem = "only %s ever printed \"%s\", so the expired leases tested no handover"
                    .formatted(holder.get(), states.state().entered());
            theWarnings().add(location, problem + ": let the leases of %s expire".formatted(holder.get()));
        }
    }

    private static boolean expiresOnlyOthers(String holder, List<String> names) {
        var expired = theTimeline().outages().stream()
                .map(OutageSpan::target)
                .filter(it -> it.kind() == OutageKind.EXPIRE_LEASES && names.contains(it.process()))
                .map(OutageSpan.Target::process)
                .toList();
        return !expired.isEmpty() && !expired.contains(holder);
    }

    @StepDoc(order = 2, value = "One of them is in that state now and stays in it, and no other enters it.")
    @Then("for {duration} exactly one of the processes {processes} last printed {string} rather than {string}")
    public void staysExactlyOne(Duration length, List<String> names, String entered, String left) {
        processes().awaitOutput(names);
        var since = theTimeline().now();
        var _ = Waits.until(length, () -> {
            states(names, entered, left).requireExactlyOne(since);
            return false;
        });
    }

    @StepDoc(order = 3, value = "Both have been printed, and the first lines that have them came in this order.")
    @Then("the process {process} printed {string} before the process {process} printed {string}")
    public void isOrdered(String first, String firstText, String second, String secondText) {
        processes().awaitOutput(List.of(first, second));
        new OrderInvariant(theTimeline(), Duration.ZERO).require(first, firstText, second, secondText);
    }

    @StepDoc(order = 4, value = "The same for their output since then.")
    @Then("the process {process} printed {string} before the process {process} printed {string} since the last fault")
    public void isOrderedSinceFault(String first, String firstText, String second, String secondText) {
        processes().awaitOutput(List.of(first, second));
        new OrderInvariant(theTimeline(), processes().lastFault()).require(first, firstText, second, secondText);
    }

    @StepDoc(
            order = 5,
            traits = {StepDoc.Trait.BACKGROUND_CHECK, StepDoc.Trait.INVARIANT, StepDoc.Trait.PLAIN_ACTION},
            value = "Runs it now, and again 200 ms after each run until the scenario ends."
                    + " The scenario fails unless it always succeeds, each time within 20 seconds.")
    @Given("I keep checking {string} in the background")
    public void keepChecking(String script) {
        var shell = RunCommands.as(theOperator()).prepare(script, Map.of());
        var check = new BackgroundCheck(shell, "(check %d)".formatted(checks.size() + 1), theTimeline());
        checks.add(check);
        check.requireSuccess(Duration.ZERO);
        invariants.put(
                theWarnings().location(),
                () -> check.requireSuccess(theTimeline().now()));
    }

    @StepDoc(order = 6, value = "Waits for one more run of each such command, and fails if any run has failed.")
    @Then("the background check(s) always succeeded")
    public void checksSucceeded() {
        if (checks.isEmpty()) {
            throw new IllegalStateException(
                    "nothing was checked: begin with `Given I keep checking \"...\" in the background`");
        }
        var now = theTimeline().now();
        checks.forEach(it -> it.requireSuccess(now));
    }

    /** Runs before the other hooks heal the lab and stop the processes. */
    @After(order = Integer.MAX_VALUE - 1)
    public void checkAgain(Scenario scenario) {
        var _ = Thread.interrupted(); // Ctrl-C must not stop the cleanup
        try {
            if (scenario.getStatus() == Status.PASSED) {
                invariants.forEach(InvariantSteps::checkAtEnd);
            }
        } finally {
            checks.forEach(BackgroundCheck::close);
        }
    }

    private static void checkAtEnd(String location, Runnable invariant) {
        try {
            invariant.run();
        } catch (AssertionError e) {
            throw new AssertionError(location + ": " + e.getMessage(), e);
        }
    }

    private static StateInvariants states(List<String> names, String entered, String left) {
        if (Set.copyOf(names).size() < names.size()) {
            throw new IllegalArgumentException("a process is named twice: name different ones");
        }
        return new StateInvariants(
                theTimeline(),
                names,
                new ProcessState(entered, left),
                processes().awaitOutput(names));
    }

    private static RunProcesses processes() {
        return RunProcesses.as(theOperator());
    }
}
