package turtlelab.labctl.lesson;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.CommandLog;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LiveLab;

/** A controller for the lesson operations that change the lab: start, next, solve and stop. */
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
     */
    public void start(RawLesson rawLesson, Optional<Path> origin, boolean replace)
            throws InterruptedException {
        var lesson = rawLesson.parse();
        checkNothingIsLost(replace);
        var first =
                LessonProgress.begin(
                        lesson.name(), lesson.minutes(), lesson.steps().size(), FaultStore.now());
        store.begin(rawLesson, origin, first);
        new CommandLog(host.folder(), CommandCapture.READER).enable();
        createLab(lesson, first);
        checker.begin(lesson, first);
    }

    /** Restarts the current lesson. */
    public void reset(boolean replace) throws InterruptedException {
        start(store.draft(), store.origin(), replace);
    }

    /** Advances to the next step, which must exist. */
    public void next(LessonSession session, boolean replace) throws InterruptedException {
        var lesson = session.lesson();
        boolean createsLab = lesson.step(session.progress().step() + 1).start().isPresent();
        if (createsLab) {
            checkNothingIsLost(replace);
        }
        var next = store.change(session.progress(), LessonProgress::next);
        if (createsLab) {
            createLab(lesson, next);
        }
        checker.begin(lesson, next);
    }

    /**
     * Runs the step's solution and waits until the step is met. Continues after a failed line,
     * since the learner may have done that part.
     *
     * @return the deviations from the solution
     */
    public List<String> solve(LessonSession session, Consumer<String> output)
            throws InterruptedException {
        var runner = new LessonLineRunner(host, checker, session.lesson(), output);
        var problems = new ArrayList<String>();
        for (var line : session.step().solve()) {
            runner.execute(line, session.progress()).ifPresent(problems::add);
        }
        var timeout =
                problems.isEmpty()
                        ? LessonLineRunner.TIMEOUT
                        : LessonLineRunner.TIMEOUT.dividedBy(6);
        var deadline = Deadline.in(timeout, host.time());
        while (checker.check().filter(it -> !it.progress().met()).isPresent()
                && !deadline.isOver()) {
            host.time().pause(LessonLineRunner.POLL_INTERVAL);
        }
        return problems;
    }

    /** Ends the lesson, and takes down the lab that it has made. */
    public void stop() throws InterruptedException {
        if (host.folder().saved(LessonChecker.OWNER_KEY).isPresent()) {
            down();
        }
        new LessonServices(host.folder()).stop();
        new CommandLog(host.folder(), CommandCapture.READER).disable();
        store.clear();
    }

    private void createLab(Lesson lesson, LessonProgress progress) throws InterruptedException {
        var lessonSetup = lesson.startOf(progress.step());
        down();
        new LessonServices(host.folder()).stop();
        if (checker.canCreate(lessonSetup)) {
            host.showProgress("Setting up the lab of this lesson …");
            new LessonLabBuilder(
                            host, new LessonLineRunner(host, checker, lesson, _ -> {}), progress)
                    .build(lessonSetup);
        }
    }

    private void down() {
        if (host.folder().saved(LessonChecker.OWNER_KEY).isPresent()
                && new CommandLog(host.folder(), "incident").isEnabled()) {
            var _ = host.run(List.of("incident", "finish", "--give-up"), ""); // a lesson's own
        }
        var result = host.run(List.of("down"), "");
        if (result.exit() != 0) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    "cannot remove the existing lab: " + result.output().strip());
        }
    }

    private void checkNothingIsLost(boolean replace) {
        var lab = host.existingLab();
        if (replace || lab.isEmpty() || host.folder().saved(LessonChecker.OWNER_KEY).isPresent()) {
            return;
        }
        if (!isEmpty(lab.get())) {
            throw new LabException(
                    LabException.Kind.REFUSED,
                    ("a lab that no lesson created exists here (%s), and may hold your keys: pass"
                                    + " --replace, or run `labctl down`; both remove its data%s")
                            .formatted(
                                    lab.get().lab().names(),
                                    lab.get().driver() instanceof MachineDriver
                                            ? " and destroy its machines; --seat 1 leaves them"
                                                    + " alone"
                                            : ""));
        }
    }

    /** Whether the lab is cheap to recreate and every node reports that it never held a key. */
    private static boolean isEmpty(LiveLab lab) {
        return lab.lab().driver().equals(LabFile.defaults().driver())
                && lab.lab().nodes().stream().allMatch(node -> isEmpty(lab, node));
    }

    private static boolean isEmpty(LiveLab lab, NodeSpec node) {
        var client = lab.client(node);
        return client.status().toOptional().filter(it -> it.revision() <= 1).isPresent()
                && client.v2("")
                        .toOptional()
                        .filter(it -> it.findValue("nodes") == null)
                        .isPresent();
    }
}
