package turtlelab.labctl.incident;

import java.util.List;
import java.util.random.RandomGenerator;
import turtlelab.classroom.incident.Incident;
import turtlelab.classroom.incident.Shift;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.labctl.fault.Book;
import turtlelab.labctl.incident.plot.Plot;
import turtlelab.labctl.incident.plot.Scene;
import turtlelab.labctl.incident.plot.Stage;
import turtlelab.labctl.incident.plot.Verbs;
import turtlelab.labctl.incident.shop.Perch;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.Progress;
import turtlelab.labctl.setting.Settings;

/**
 * A launcher that sets up an incident in a new lab of three local turtled processes.
 */
public record Staging(LiveLab planned, Verbs verbs, RandomGenerator chance) {

    /**
 * Returns once the symptoms are visible and the timer has started.
 * @param blind whether to hide the incident's name
 */
    public void start(Incident incident, boolean blind, Progress progress)
            throws InterruptedException {
        var dossier = new Dossier(planned.folder());
        dossier.discard();
        dossier.prepare();
        try {
            progress.note("Creating three turtles and setting up the incident.");
            var scene = stage(Plot.of(incident.name()), dossier, progress);
            new Perch(planned.folder()).summon(dossier.path(), scene.other().name(), Duty.LONGEST);
            var shift = new Shift(incident.name(), scene.cast(), blind, Book.now(), List.of());
            dossier.commands().switchOn();
            dossier.save(shift);
        } finally {
            dossier.markTheLab();
            if (!dossier.isOpen()) {
                dossier.discard();
            }
        }
    }

    private Scene stage(Plot plot, Dossier dossier, Progress progress) throws InterruptedException {
        var lab =
                planned.lab()
                        .withDriver(LocalDriver.NAME)
                        .withEngine(Engine.TURTLED)
                        .withSettings(Settings.NONE)
                        .withTls(false)
                        .withNodes(3);
        var live = LiveLab.on(lab, planned.folder());
        live.prepare(progress::note);
        var stage = new Stage(live, dossier.path(), verbs, chance);
        var scene = plot.stage(stage);
        stage.await("its symptoms", () -> plot.shows(scene));
        return scene;
    }
}
