package turtlelab.labctl.teach.incident;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import turtlelab.classroom.incident.Incident;
import turtlelab.classroom.incident.IncidentAttempt;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.setting.LabSettings;
import turtlelab.labctl.teach.canary.CanaryProcess;
import turtlelab.labctl.teach.incident.scenario.IncidentContext;
import turtlelab.labctl.teach.incident.scenario.IncidentScenario;
import turtlelab.labctl.teach.incident.scenario.LabctlInvoker;
import turtlelab.labctl.teach.incident.scenario.ScenarioSetup;

/** A launcher that sets up an incident on three new local processes, or on three empty machines. */
public record IncidentLauncher(LiveLab planned, LabctlInvoker labctl, RandomGenerator random) {
    private static final int NODES = 3;

    /** Slow machines need their own timeouts in an incident too. */
    private static final List<String> MACHINE_SETTINGS =
            List.of("election-timeout", "heartbeat-interval");

    /** Why the incident cannot run in the planned lab, with the fix. */
    public Optional<String> obstacle(Incident incident) {
        int count = planned.lab().nodes().size();
        if (planned.driver() instanceof MachineDriver && count != NODES) {
            return Optional.of(
                    "an incident needs three machines, not %d: add --seat 1 for a local one"
                            .formatted(count));
        }
        return IncidentScenario.of(incident.name())
                .obstacle(planned)
                .map(it -> incident.name() + " " + it);
    }

    /** Builds or finds the engine's program, and throws if there is none. It changes no lab. */
    public void prepare(ProgressReporter progress) throws InterruptedException {
        lab().prepare(progress::note);
    }

    private LiveLab lab() {
        var settings = LabSettings.NONE;
        for (var flag : MACHINE_SETTINGS) {
            var value = planned.lab().settings().written().get(flag);
            if (value != null && planned.driver() instanceof MachineDriver) {
                settings = settings.with(flag, value);
            }
        }
        return planned.withLab(
                planned.lab().withSettings(settings).withTls(false).withNodes(NODES));
    }

    /**
     * Returns once the symptoms are visible and the timer has started.
     *
     * @param blind whether to hide the incident's name
     */
    public void start(Incident incident, boolean blind, ProgressReporter progress)
            throws InterruptedException {
        var store = new IncidentStore(planned.folder());
        store.discard();
        store.prepare();
        try {
            progress.note("Creating three turtles and setting up the incident.");
            var context = setUp(IncidentScenario.of(incident.name()), store, progress);
            new CanaryProcess(planned.folder())
                    .ensureRunning(
                            store.path(), context.other().name(), IncidentSession.MAX_DURATION);
            var attempt =
                    new IncidentAttempt(
                            incident.name(), context.roles(), blind, FaultStore.now(), List.of());
            store.commands().enable();
            store.save(attempt);
        } finally {
            store.markLab();
            if (!store.isOpen()) {
                store.discard();
            }
        }
    }

    private IncidentContext setUp(
            IncidentScenario scenario, IncidentStore store, ProgressReporter progress)
            throws InterruptedException {
        prepare(progress);
        var setup = new ScenarioSetup(lab(), store.path(), labctl, random);
        var context = scenario.setUp(setup);
        setup.await("its symptoms", () -> scenario.hasSymptoms(context));
        return context;
    }
}
