package turtlelab.classroom.lesson.run;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.StepResult;
import turtlelab.classroom.lesson.check.CheckKeyword;
import turtlelab.classroom.lesson.engine.LessonEngine;
import turtlelab.classroom.lesson.engine.LessonEvent;
import turtlelab.classroom.lesson.engine.LessonState;
import turtlelab.classroom.lesson.engine.StepVerdict;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.store.LessonTarget;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.CommandLog;
import turtlelab.labctl.provider.LabProvider;

/** The operations that change a lesson's lab. It asks the {@link LessonEngine} what to do, and has that carried out. */
public final class LessonController {
    private final ExerciseEnvironment host;
    private final ProgressStore store;
    private final StepChecker checker;

    public LessonController(ExerciseEnvironment host) {
        this.host = host;
        store = new ProgressStore(host.folder());
        checker = new StepChecker(host.folder(), host::existingLab, host.programs());
    }

    public StepChecker checker() {
        return checker;
    }

    /**
     * Starts a lesson, replacing the existing lab.
     *
     * @param rawLesson with one text only
     * @param replace whether to replace a lab that may hold user data
     * @param step where to begin; the solutions of earlier steps are replayed
     */
    public void start(RawLesson rawLesson, Optional<Path> origin, LessonTarget target, boolean replace, int step)
            throws InterruptedException {
        long now = FaultStore.now();
        var transition =
                LessonEngine.next(LessonState.initial(rawLesson.parse(), now), new LessonEvent.Started(step, now));
        checkStart(transition.state().lesson(), target, replace);
        new LessonEffectRunner(
                        host, checker, new ProgressStore.LessonFiles(rawLesson, origin, target), transition.state())
                .run(transition);
    }

    /** Restarts the current lesson. */
    public void reset(boolean replace) throws InterruptedException {
        start(store.draft(), store.origin(), store.target(), replace, 1);
    }

    /** Begins a step of the current lesson with a new lab, and keeps the participant's hints. */
    public void retry(LessonProgress earlier, int step, boolean replace) throws InterruptedException {
        handle(
                checker.stateOf(store.draft().parse(), earlier),
                new LessonEvent.Retried(step, FaultStore.now()),
                replace);
    }

    /** Advances to the next step, which must exist. */
    public void next(CheckedStep session, boolean replace) throws InterruptedException {
        handle(checker.stateOf(session.lesson(), session.progress()), new LessonEvent.Advanced(), replace);
    }

    /**
     * Takes back the move of this number and all later ones, or else the last command or click.
     *
     * @return a phrase for what was taken back
     */
    public String undo(CheckedStep session, OptionalInt from) throws InterruptedException {
        var state = checker.stateOf(session.lesson(), session.progress());
        handle(state, new LessonEvent.Undone(from, FaultStore.now()), false);
        return state.moves().planUndo(from).describe();
    }

    private void handle(LessonState state, LessonEvent event, boolean replace) throws InterruptedException {
        var transition = LessonEngine.next(state, event);
        if (transition.replacesLab()) {
            checkStart(state.lesson(), store.target(), replace);
        }
        new LessonEffectRunner(host, checker, store.files(), state).run(transition);
    }

    /** Runs a command of the step's text, and returns whether it succeeded. */
    public boolean run(CheckedStep session, int number, Consumer<String> output) throws InterruptedException {
        if (host.existingLab().isPresent()
                && host.folder().saved(ProgressStore.OWNER_KEY).isEmpty()) {
            throw LabException.refused(StepVerdict.LAB_GONE.firstUnmet());
        }
        return new LessonLineRunner(host, checker, session.lesson(), output, false)
                .execute(session.command(number), session.progress())
                .isEmpty();
    }

    /** Runs the lines of a variant, and returns how they have deviated from what the lesson expects. */
    public List<String> solve(CheckedStep session, LessonStep.Variant variant, Consumer<String> output)
            throws InterruptedException {
        store.addResult(StepResult.of(session.progress()).solvedByLabctl());
        return new LessonLineRunner(host, checker, session.lesson(), output, true).play(variant, session.progress());
    }

    /** Records the participant's answer to the step's question, and whether it was right. */
    public void answer(CheckedStep session, String text) throws InterruptedException {
        checker.answer(session.lesson(), text);
        var graded = session.step().check().stream()
                .filter(it -> it.clauses().get(CheckKeyword.ANSWERED).isPresent())
                .toList();
        var unmet = checker.timeline(session.lesson(), session.progress()).findUnmet(graded);
        store.addResult(StepResult.of(session.progress()).answered(unmet.isEmpty()));
    }

    /**
     * Ends the lesson, and takes down the lab that it has made. Machines are kept, without data.
     */
    public void stop() throws InterruptedException {
        if (host.folder().saved(ProgressStore.OWNER_KEY).isPresent()
                || host.folder().isEmptied()) {
            var remover = new LessonLabRemover(host, store);
            var machines = host.machines();
            if (machines.isPresent() && store.target().onMachines()) {
                remover.resetMachines(machines.get());
                var original = host.described().withNodes(machines.get().spec().nodes());
                var lab = host.live(original);
                LabProvider.of(lab).provision(_ -> BootstrapConfig.newCluster(original, lab.driver()));
            } else {
                remover.takeDown();
            }
        }
        stopServices();
        new CommandLog(host.folder(), CommandCapture.READER).disable();
        store.clear();
        FileTree.remove(store.recording());
    }

    /** Ends the name server, the discovery service and the background clients of the lesson. */
    public void stopServices() throws InterruptedException {
        new LessonServices(host.folder()).stop();
    }

    /** Throws if the lesson cannot run, or data might be lost without consent. Changes nothing. */
    private void checkStart(Lesson lesson, LessonTarget target, boolean replace) throws InterruptedException {
        var machines = host.machines();
        var obstacle = new LessonPrograms(host.programs(), lesson, target).obstacle(machines);
        if (obstacle.isPresent()) {
            throw LabException.invalid("the lesson %s cannot start, since %s".formatted(lesson.name(), obstacle.get()));
        }
        if (replace) {
            return;
        }
        if (machines.isPresent() && !target.onMachines()) {
            throw LabException.refused("this lab runs on VMs, and a local lesson would destroy its machines:"
                    + " pass --driver vagrant to use them, --seat 1 to leave them alone, or --replace to destroy them");
        }
        var existing = host.existingLab();
        // A lesson goes on with its own machines, and ends its own incident.
        if (existing.isPresent() && host.folder().saved(ProgressStore.OWNER_KEY).isEmpty()) {
            new LabReplacementGuard(existing.get()).requireExpendable();
        }
    }
}
