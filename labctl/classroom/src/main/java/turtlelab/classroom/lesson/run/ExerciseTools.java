package turtlelab.classroom.lesson.run;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import turtlelab.classroom.command.LessonScope;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.classroom.incident.canary.OrderLog;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.engine.StepVerdict;
import turtlelab.classroom.store.BuiltInLessons;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.classroom.store.LessonTarget;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.http.SimpleHttp;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.CommandLog;
import turtlelab.labctl.lab.EngineChoice;

/** The addresses, files and real programs of the current lesson or incident, for typed commands. */
public final class ExerciseTools {
    private final ExerciseEnvironment host;
    private final ProgressStore store;
    private final ConfinedCommandRunner runner;

    public ExerciseTools(ExerciseEnvironment host) {
        this.host = host;
        var incidents = new IncidentStore(host.folder());
        store = incidents.isOpen() ? incidents.exercise() : new ProgressStore(host.folder());
        // Outside an exercise, any lesson without needs selects the usual programs.
        var files = store.progress().isPresent()
                ? store.draft()
                : BuiltInLessons.of(host.programs()).sources().getFirst();
        var lab = host.existingLab();
        var choice = lab.map(it -> it.spec().engine())
                .filter(it -> it != store.target().engine())
                .map(EngineChoice::of)
                .orElse(store.target().choice());
        var target = new LessonTarget(
                choice, lab.filter(it -> it.driver() instanceof MachineDriver).isPresent());
        runner = new ConfinedCommandRunner(
                host,
                new LessonPrograms(
                        host.programs(),
                        files.isIncident() ? files.parseIncident().lesson() : files.parse(),
                        target),
                store);
    }

    public LessonScope scope() {
        return runner.scope();
    }

    /** Whether the engine has a program of its own for snapshot files. */
    public boolean hasRealEtcdutl() {
        return runner.programs().realEtcdutl().isPresent();
    }

    /** Runs kubectl or the real etcdutl, if a lesson could. */
    public ExerciseEnvironment.CommandResult runReal(List<String> args, String input) throws IOException {
        createScratch();
        return runner.run(args, input);
    }

    public void createScratch() throws IOException {
        Files.createDirectories(store.scratch());
    }

    /** Gives the participant a current copy of an incident's acknowledged orders. The original decides the verdict. */
    public void copyOrderLog() throws IOException {
        var original = new OrderLog(new IncidentStore(host.folder()).path()).file();
        if (Files.exists(original)) {
            createScratch();
            var copy = store.scratch().resolve(String.valueOf(original.getFileName()));
            FileTree.remove(copy);
            Files.copy(original, copy);
        }
    }

    /** Sends a request to one of the lab's addresses, and returns the body of the response. */
    public String send(SimpleHttp.Request request) throws IOException {
        scope().checkAddresses(request.url());
        var lab = host.existingLab().orElseThrow(() -> new RefusedLineException(StepVerdict.LAB_GONE.firstUnmet()));
        // An incident's timeline shows it. The body is left out, because it may have a password.
        CommandLog.append(host.folder(), new CommandLog.Entry(FaultStore.now(), 0, List.of("curl", request.url()), 0));
        return lab.clientConfig().http().send(request).body();
    }

    /** The lesson that {@code lesson next} would leave; empty if it would stay in it. */
    public Optional<String> findLessonAtEnd() {
        return new ProgressStore(host.folder())
                .progress()
                .filter(it -> it.step() == it.steps() && it.mayBeLeft())
                .map(LessonProgress::lesson);
    }

    /** Whether {@code lesson next} would create a lab. */
    public boolean nextCreatesLab() {
        var lessons = new ProgressStore(host.folder());
        return lessons.progress()
                .filter(it -> it.step() == it.steps()
                        || lessons.draft().parse().step(it.step() + 1).start().isPresent())
                .isPresent();
    }
}
