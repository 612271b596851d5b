package turtlelab.features.stage;

import static net.serenitybdd.screenplay.actors.OnStage.drawTheCurtain;
import static net.serenitybdd.screenplay.actors.OnStage.setTheStage;

import io.cucumber.java.After;
import io.cucumber.java.AfterAll;
import io.cucumber.java.Before;
import io.cucumber.java.BeforeAll;
import io.cucumber.java.Scenario;
import java.nio.file.Path;
import java.util.Locale;
import net.serenitybdd.screenplay.actors.Cast;
import org.junit.jupiter.api.Assumptions;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.features.abilities.RunTheLab;
import turtlelab.features.abilities.UseTheV2Api;
import turtlelab.features.abilities.UseATerminal;
import turtlelab.features.abilities.UseTheApi;
import turtlelab.join.base.ThoroughMode;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.ProgramLocator;

/**
 * Cucumber hooks that give actors their abilities and remove the labs at the end of the run.
 */
public final class ScenarioHooks {

    /**
 * The system property with the reason to skip all scenarios of this process.
 */
    public static final String SKIP_REASON = "lab.left-out";

    private static final String NEEDS = "@needs-";

    /**
 * Runs the AOT training of both programs in parallel; each lab's fault daemon uses the result.
 */
    @BeforeAll
    public static void buildThePrograms() {
        BuiltPrograms.program("labctl/bin/labctl");
    }

    @Before(order = 0)
    public void assumeEnabled() {
        var reason = System.getProperty(SKIP_REASON);
        Assumptions.assumeTrue(reason == null, () -> "skipped: " + reason);
    }

    @Before(order = 1)
    public void assumeEngineAvailable() {
        boolean there =
                SlotConfig.engine() == Engine.TURTLED
                        || ProgramLocator.ofThisMachine(System.getenv()).onPath("etcd").isPresent();
        Assumptions.assumeTrue(there, "skipped: engine etcd, but no etcd on the PATH");
    }

    @Before(order = 1)
    public void assumeDriverAvailable() {
        var lacking = Drivers.unmetRequirement(SlotConfig.driver(), System.getenv());
        Assumptions.assumeTrue(lacking.isEmpty(), () -> "skipped: " + lacking.orElse(""));
    }

    /**
 * A scenario tagged {@code @needs-pause} runs only on drivers that support {@code PAUSE}.
 */
    @Before(order = 1)
    public void assumeCapabilities(Scenario scenario) {
        var able =
                Drivers.open(SlotConfig.driver(), Path.of("")).capabilities().stream()
                        .map(it -> NEEDS + it.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                        .toList();
        var lacking =
                scenario.getSourceTagNames().stream()
                        .filter(tag -> tag.startsWith(NEEDS) && !able.contains(tag))
                        .toList();
        Assumptions.assumeTrue(
                lacking.isEmpty(),
                () -> "skipped: the driver %s has not: %s".formatted(SlotConfig.driver(), lacking));
    }

    /** Scenarios that make processes of their own show nothing new on other drivers. */
    @Before(value = "@only-local", order = 1)
    public void assumeLocalDriver() {
        Assumptions.assumeTrue(
                SlotConfig.driver().equals(LocalDriver.NAME),
                "skipped: plays in processes of this machine, whatever the driver");
    }

    @Before(value = "@only-turtled", order = 1)
    public void assumeTurtled() {
        Assumptions.assumeTrue(
                SlotConfig.engine() == Engine.TURTLED, "skipped: etcd 3.4 cannot do this");
    }

    @Before(value = "@thorough", order = 1)
    public void assumeRepetitionsEnabled() {
        ThoroughMode.only("more examples of the same");
    }

    @Before(order = 2)
    @SuppressWarnings("unchecked") // Serenity takes generic varargs without declaring them safe.
    public void setUp() {
        var labSlot = LabSlotPool.ofThisRun().acquire();
        setTheStage(
                Cast.whereEveryoneCan(
                        actor ->
                                actor.can(new RunTheLab(labSlot))
                                        .can(new UseTheApi(labSlot))
                                        .can(new UseTheV2Api(labSlot))
                                        .can(new UseATerminal(labSlot))));
    }

    @After
    public void tearDown() {
        drawTheCurtain();
        LabSlotPool.ofThisRun().release();
    }

    @AfterAll
    public static void takeTheLabDown() throws InterruptedException {
        LabSlotPool.ofThisRun().clear();
    }
}
