package turtlelab.labctl.teach.lesson;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.LessonSetup;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.CommandLog;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.slowmotion.Move;
import turtlelab.labctl.slowmotion.MoveLog;
import turtlelab.labctl.slowmotion.TimeController;

/**
 * A controller for the lesson operations that change the lab: start, retry, next, solve and stop.
 */
public final class LessonController {
    private final LessonHost host;
    private final ProgressStore store;
    private final LessonChecker checker;

    public LessonController(LessonHost host) {
        this.host = host;
        store = new ProgressStore(host.folder());
        checker = new LessonChecker(host.folder(), host::existingLab, host.programs());
    }

    public LessonChecker checker() {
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
        var lesson = rawLesson.parse();
        int steps = lesson.steps().size();
        if (step < 1 || step > steps) {
            throw LabException.invalid("%s has no step %d: use 1 to %d".formatted(lesson.name(), step, steps));
        }
        checkStart(lesson, target, replace);
        var first = LessonProgress.begin(lesson.name(), lesson.minutes(), steps, FaultStore.now())
                .before(lesson.firstToReplay(step));
        try (var _ = store.setup().begin(first.before(step))) {
            store.begin(rawLesson, origin, target, first);
            new CommandLog(host.folder(), CommandCapture.READER).enable();
            removeLab(lesson.startOf(first.step()));
            FileTree.remove(store.recording());
            createLab(lesson, first);
            beginStep(lesson, first);
            for (int earlier = first.step(); earlier < step; earlier++) {
                replayStep();
            }
        }
    }

    /** Shows a line in the terminal, and on the page. */
    void showProgress(String line) {
        host.showProgress(line);
        store.setup().showProgress(line);
    }

    private void replayStep() throws InterruptedException {
        var session = checker.check().orElseThrow();
        showProgress("Replaying step %d, %s …"
                .formatted(session.progress().step(), session.step().name()));
        var problems = session.progress().met() ? List.<String>of() : solve(session, LessonStep.Variant.SOLVE, _ -> {});
        var solved = checker.check().orElseThrow();
        if (!solved.progress().met()) {
            var why = Stream.concat(problems.stream(), solved.unmet().stream())
                    .findFirst()
                    .orElse("");
            throw LabException.unavailable("the solution of step %d did not work, so the lesson stays there: %s"
                    .formatted(solved.progress().step(), why));
        }
        next(solved, true);
    }

    /** Restarts the current lesson. */
    public void reset(boolean replace) throws InterruptedException {
        start(store.draft(), store.origin(), store.target(), replace, 1);
    }

    /** Begins a step of the current lesson with a new lab, and keeps the participant's hints. */
    public void retry(LessonProgress earlier, int step, boolean replace) throws InterruptedException {
        try (var _ = store.setup()
                .begin(earlier.before(Math.clamp(step, 1, earlier.steps())).continuing(earlier))) {
            start(store.draft(), store.origin(), store.target(), replace, step);
            store.progress().ifPresent(now -> store.change(now, it -> it.continuing(earlier)));
        }
    }

    /** Advances to the next step, which must exist. */
    public void next(LessonSession session, boolean replace) throws InterruptedException {
        var lesson = session.lesson();
        boolean createsLab = lesson.step(session.progress().step() + 1).start().isPresent();
        if (createsLab) {
            checkStart(lesson, store.target(), replace);
        }
        var moves = lesson.step(session.progress().step() + 1).repeatsMoves() ? readMoves() : List.<Move>of();
        try (var _ = store.setup().begin(session.progress().next())) {
            var next = store.change(session.progress(), LessonProgress::next);
            if (createsLab) {
                removeLab(lesson.startOf(next.step()));
                createLab(lesson, next);
            }
            if (lesson.step(next.step()).repeatsMoves()) {
                var runner = new LessonLineRunner(host, checker, lesson, _ -> {}, true);
                var effect = new MoveRepeater(host.existingLab().orElseThrow(), runner, next).repeat(moves);
                host.folder().save(LessonChecker.RULE_EFFECT_KEY, effect);
            }
            beginStep(lesson, next);
        }
    }

    /** The moves of the challenge in this lab, with its final state; none for another lab. */
    private List<Move> readMoves() throws InterruptedException {
        var lab = host.existingLab().filter(it -> it.faultDaemon().isRunning());
        if (lab.isPresent()) {
            new TimeController(lab.get()).recordMove(Move.Kind.END, List.of(), "");
        }
        return new MoveLog(host.folder().moves())
                .read().stream().filter(it -> it.kind() != Move.Kind.STEP).toList();
    }

    /** A line may fail, since the participant may have skipped a step or done its work. */
    void beginStep(Lesson lesson, LessonProgress progress) throws InterruptedException {
        var log = new MoveLog(host.folder().moves());
        var moves = new ArrayList<>(log.read());
        if (progress.step() > 1 && lesson.step(progress.step()).start().isEmpty()) {
            moves.add(new Move(Move.Kind.STEP, List.of(), Map.of(), false));
        }
        if (checker.canCreate(lesson.startOf(progress.step()))) {
            for (var line : lesson.step(progress.step()).before()) {
                new LessonLineRunner(host, checker, lesson, _ -> {}, true)
                        .execute(line, progress)
                        .ifPresent(it -> showProgress("While preparing this step: " + it));
            }
        }
        if (log.isEnabled()) {
            log.write(moves); // without the step's own lines, which are not the participant's moves
        }
        checker.begin(lesson, progress);
    }

    /** Runs a command of the step's text, and returns whether it succeeded. */
    public boolean run(LessonSession session, int number, Consumer<String> output) throws InterruptedException {
        if (host.existingLab().isPresent()
                && host.folder().saved(LessonChecker.OWNER_KEY).isEmpty()) {
            throw LabException.refused(LessonChecker.GONE);
        }
        return new LessonLineRunner(host, checker, session.lesson(), output, false)
                .execute(session.command(number), session.progress())
                .isEmpty();
    }

    /**
     * Runs a variant, and after a solution waits until the step is met. Continues after a failed
     * line, since the participant may have done that part.
     *
     * @return the deviations from the solution
     */
    public List<String> solve(LessonSession session, LessonStep.Variant variant, Consumer<String> output)
            throws InterruptedException {
        var runner = new LessonLineRunner(host, checker, session.lesson(), output, true);
        var problems = new ArrayList<String>();
        for (var line : session.step().lines(variant)) {
            runner.execute(line, session.progress()).ifPresent(problems::add);
        }
        if (!variant.solves()) {
            return problems;
        }
        var timeout = problems.isEmpty() ? LessonLineRunner.TIMEOUT : LessonLineRunner.TIMEOUT.dividedBy(6);
        var deadline = Deadline.in(timeout, host.time());
        while (checker.check().filter(it -> !it.progress().met()).isPresent() && !deadline.isOver()) {
            host.time().pause(LessonLineRunner.POLL_INTERVAL);
        }
        return problems;
    }

    /**
     * Ends the lesson, and takes down the lab that it has made. Machines are kept, without data.
     */
    public void stop() throws InterruptedException {
        if (host.folder().saved(LessonChecker.OWNER_KEY).isPresent()
                || host.folder().isEmptied()) {
            var machines = host.machines();
            if (machines.isPresent() && store.target().onMachines()) {
                resetMachines(machines.get());
                var original = host.described().withNodes(machines.get().spec().nodes());
                var lab = host.live(original);
                LabProvider.of(lab).provision(_ -> BootstrapConfig.newCluster(original, lab.driver()));
            } else {
                down();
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
        if (existing.isPresent() && host.folder().saved(LessonChecker.OWNER_KEY).isEmpty()) {
            new LabReplacementGuard(existing.get()).requireExpendable();
        }
    }

    private void removeLab(LessonSetup next) throws InterruptedException {
        if (store.target().onMachines()) {
            resetMachines(host.machines().orElseThrow());
        } else if (!checker.canCreate(next) || !resetInPlace()) {
            down();
        }
        stopServices();
    }

    private boolean resetInPlace() throws InterruptedException {
        var lab = host.existingLab();
        // An open incident has a canary, and outlives its lab.
        return lab.isPresent()
                && !new IncidentStore(host.folder()).isOpen()
                && LabProvider.of(lab.get()).resetInPlace();
    }

    private void resetMachines(LiveLab lab) throws InterruptedException {
        showProgress("Deleting the keys on the machines …");
        LabProvider.of(lab).resetMachines();
    }

    private void createLab(Lesson lesson, LessonProgress progress) throws InterruptedException {
        var lessonSetup = lesson.startOf(progress.step());
        if (checker.canCreate(lessonSetup)) {
            showProgress("Setting up the lab of this lesson …");
            new LessonLabBuilder(host, new LessonLineRunner(host, checker, lesson, _ -> {}, true), progress)
                    .build(lessonSetup);
        }
    }

    private void down() {
        if (host.folder().saved(LessonChecker.OWNER_KEY).isPresent()
                && new CommandLog(host.folder(), "incident").isEnabled()) {
            var _ = host.run(List.of("incident", "finish", "--give-up"), ""); // a lesson's own
        }
        if (host.folder().isRecorded()) {
            showProgress("Deleting the current lab with its keys …");
        }
        var result = host.run(List.of("down"), "");
        if (result.exit() != 0) {
            throw LabException.unavailable(
                    "cannot remove the existing lab: " + result.output().strip());
        }
    }
}
