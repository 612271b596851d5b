package turtlelab.labctl.incident;

import java.util.List;
import java.util.random.RandomGenerator;
import turtlelab.classroom.incident.Incident;
import turtlelab.classroom.incident.IncidentAttempt;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.incident.canary.CanaryProcess;
import turtlelab.labctl.incident.scenario.IncidentContext;
import turtlelab.labctl.incident.scenario.IncidentScenario;
import turtlelab.labctl.incident.scenario.LabctlInvoker;
import turtlelab.labctl.incident.scenario.ScenarioSetup;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.setting.LabSettings;

/** A launcher that sets up an incident in a new lab of three local turtled processes. */
public record IncidentLauncher(LiveLab planned, LabctlInvoker labctl, RandomGenerator random) {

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
        var lab =
                planned.lab()
                        .withDriver(LocalDriver.NAME)
                        .withEngine(Engine.TURTLED)
                        .withSettings(LabSettings.NONE)
                        .withTls(false)
                        .withNodes(3);
        var live = LiveLab.on(lab, planned.folder());
        live.prepare(progress::note);
        var setup = new ScenarioSetup(live, store.path(), labctl, random);
        var context = scenario.setUp(setup);
        setup.await("its symptoms", () -> scenario.hasSymptoms(context));
        return context;
    }
}
