package turtlelab.classroom.lesson.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.engine.LessonEffect;
import turtlelab.classroom.lesson.engine.LessonEngine;
import turtlelab.classroom.lesson.engine.LessonState;
import turtlelab.classroom.slowmotion.Move;
import turtlelab.classroom.slowmotion.MoveLog;
import turtlelab.classroom.slowmotion.NodeSummary;
import turtlelab.classroom.slowmotion.TimeController;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.text.Printable;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.CommandLog;

/** A runner of the effects of one {@link LessonEngine.Transition}. It decides nothing. Not thread-safe. */
final class LessonEffectRunner {
    private final ExerciseEnvironment host;
    private final StepChecker checker;
    private final ProgressStore store;
    private final ProgressStore.LessonFiles files;
    private final Lesson lesson;
    private final LessonLineRunner lines;
    private final MoveLog moveLog;
    private LessonProgress progress;

    /** The moves of a challenge, from before its lab is removed until they are repeated. */
    private List<Move> challenge = List.of();

    LessonEffectRunner(
            ExerciseEnvironment host, StepChecker checker, ProgressStore.LessonFiles files, LessonState before) {
        this.host = host;
        this.checker = checker;
        this.files = files;
        store = checker.store();
        lesson = before.lesson();
        progress = before.progress();
        lines = new LessonLineRunner(host, checker, lesson, _ -> {}, true);
        moveLog = new MoveLog(host.folder().moves());
    }

    /** Carries out the effects in their order, and stops at the first that fails. */
    void run(LessonEngine.Transition transition) throws InterruptedException {
        try (var _ = store.setup().begin(transition.state().progress())) {
            for (var effect : transition.effects()) {
                switch (effect) {
                    case LessonEffect.StoreLesson(var first) -> storeLesson(first);
                    case LessonEffect.UpdateProgress(var event) -> progress = store.apply(lesson, progress, event);
                    case LessonEffect.RepeatMove(var move) -> repeatMove(move);
                    case LessonEffect.RequireNodes(var expected) -> requireNodes(expected);
                    case LessonEffect.Action action -> perform(action);
                }
            }
        }
    }

    private void perform(LessonEffect.Action action) throws InterruptedException {
        switch (action) {
            case REMOVE_LAB -> new LessonLabRemover(host, store).remove(canCreateLab());
            case DELETE_RECORDING -> FileTree.remove(store.recording());
            case CREATE_LAB -> createLab();
            case PREPARE_STEP -> prepareStep();
            case CHECK_STEP -> progress = checker.check().orElseThrow().progress();
            case SOLVE_STEP -> solveStep();
            case SAVE_CHALLENGE -> saveChallenge();
            case REPEAT_CHALLENGE ->
                host.folder().save(StepChecker.RULE_EFFECT_KEY, createRepeater().repeat(challenge));
        }
    }

    private void storeLesson(LessonProgress first) {
        store.begin(files.source(), files.origin(), files.target(), first);
        new CommandLog(host.folder(), CommandCapture.READER).enable();
        progress = first;
    }

    private boolean canCreateLab() {
        return checker.canCreate(lesson.startOf(progress.step()));
    }

    private void createLab() throws InterruptedException {
        if (canCreateLab()) {
            showProgress("Setting up the lab of this lesson …");
            new LessonLabBuilder(host, lines, progress).build(lesson.startOf(progress.step()));
        }
    }

    /** A line may fail, since the participant may have skipped a step or done its work. */
    private void prepareStep() throws InterruptedException {
        var step = lesson.step(progress.step());
        var moves = new ArrayList<>(moveLog.read());
        if (progress.step() > 1 && step.start().isEmpty()) {
            moves.add(new Move(Move.Kind.STEP, List.of(), Map.of(), false));
        }
        if (checker.canRun(lesson, progress.step())) {
            for (var line : step.before()) {
                lines.execute(line, progress).ifPresent(it -> showProgress("While preparing this step: " + it));
            }
        }
        if (moveLog.isEnabled()) {
            moveLog.write(moves); // without the step's own lines, which are not the participant's moves
        }
        progress = checker.begin(lesson, progress);
    }

    private void solveStep() throws InterruptedException {
        var session = checker.check().orElseThrow();
        showProgress("Replaying step %d, %s …"
                .formatted(progress.step(), session.step().name()));
        var problems = session.progress().met() ? List.<String>of() : lines.play(LessonStep.Variant.SOLVE, progress);
        var solved = checker.check().orElseThrow();
        if (!solved.progress().met()) {
            throw LabException.unavailable("the solution of step %d did not work, so the lesson stays there: %s"
                    .formatted(
                            progress.step(),
                            problems.isEmpty() ? solved.verdict().firstUnmet() : problems.getFirst()));
        }
    }

    private void saveChallenge() throws InterruptedException {
        var lab = host.existingLab().filter(it -> it.faultDaemon().isRunning());
        if (lab.isPresent()) {
            new TimeController(lab.get()).recordMove(Move.Kind.END, List.of(), "");
        }
        challenge = moveLog.read().stream()
                .filter(it -> it.kind() != Move.Kind.STEP)
                .toList();
    }

    /**
     * The repetition logs the move as a command of its own. The log gets the original instead, with the number that
     * its message has in this run, so that the next undo takes back a whole command again.
     */
    private void repeatMove(Move move) throws InterruptedException {
        var phrase = Printable.line(move.describe());
        showProgress("Repeating: " + phrase);
        var moves = new ArrayList<>(moveLog.read());
        var problem = createRepeater()
                .make(move, new TimeController(host.existingLab().orElseThrow(), false));
        if (problem.isPresent()) {
            throw createUndoFailure("`%s` was not possible (%s)".formatted(phrase, problem.get()));
        }
        var logged = moveLog.read();
        moves.add(
                move.withMessage(logged.size() > moves.size() ? logged.getLast().message() : 0));
        moveLog.write(moves);
    }

    private void requireNodes(Map<String, NodeSummary> expected) throws InterruptedException {
        var now = new TimeController(host.existingLab().orElseThrow(), false).summarize();
        for (var then : expected.entrySet()) {
            var summary = now.get(then.getKey());
            if (summary == null || !summary.hasRoleAndLogOf(then.getValue())) {
                throw createUndoFailure(then.getKey() + " is in another state");
            }
        }
    }

    private static LabException createUndoFailure(String what) {
        return LabException.unavailable("your earlier moves went differently on the new lab, whose timers are random: "
                + what + ". Go on from here, or run `labctl lesson retry`");
    }

    private MoveRepeater createRepeater() {
        return new MoveRepeater(host.existingLab().orElseThrow(), lines, progress);
    }

    /** Shows a line in the terminal, and on the page. */
    private void showProgress(String line) {
        host.showProgress(line);
        store.setup().showProgress(line);
    }
}
