package turtlelab.labctl.lesson;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.format.Draft;
import turtlelab.classroom.lesson.progress.Progress;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.join.base.Deadline;
import turtlelab.labctl.fault.Book;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.commands.CommandLog;

/**
 * A controller for the lesson operations that change the lab: start, next, solve and stop.
 */
public final class Course {
    private final Workbench bench;
    private final Desk desk;
    private final Tutor tutor;

    public Course(Workbench bench) {
        this.bench = bench;
        desk = new Desk(bench.folder());
        tutor = new Tutor(bench.folder(), bench::raised, bench.programs());
    }

    public Tutor tutor() {
        return tutor;
    }

    /**
 * Starts a lesson, replacing the existing lab.
 * @param draft with one text only
 * @param replace whether to replace a lab that may hold user data
 */
    public void start(Draft draft, Optional<Path> origin, boolean replace)
            throws InterruptedException {
        var lesson = draft.read();
        checkNothingIsLost(replace);
        var first =
                Progress.begin(lesson.name(), lesson.minutes(), lesson.steps().size(), Book.now());
        desk.begin(draft, origin, first);
        new CommandLog(bench.folder(), Witness.READER).switchOn();
        raise(lesson, first);
        tutor.begin(lesson, first);
    }

    /**
 * Restarts the current lesson.
 */
    public void reset(boolean replace) throws InterruptedException {
        start(desk.draft(), desk.origin(), replace);
    }

    /**
 * Advances to the next step, which must exist.
 */
    public void next(Sitting sitting, boolean replace) throws InterruptedException {
        var lesson = sitting.lesson();
        boolean raises = lesson.step(sitting.progress().step() + 1).start().isPresent();
        if (raises) {
            checkNothingIsLost(replace);
        }
        var next = desk.change(sitting.progress(), Progress::next);
        if (raises) {
            raise(lesson, next);
        }
        tutor.begin(lesson, next);
    }

    /**
 * Runs the step's solution and waits until the step is met. Continues after a failed line, since the learner may have done that part.
 * @return the deviations from the solution
 */
    public List<String> solve(Sitting sitting, Consumer<String> shown) throws InterruptedException {
        var player = new Player(bench, tutor, sitting.lesson(), shown);
        var troubles = new ArrayList<String>();
        for (var line : sitting.step().solve()) {
            player.play(line, sitting.progress()).ifPresent(troubles::add);
        }
        var limit = troubles.isEmpty() ? Player.LIMIT : Player.LIMIT.dividedBy(6);
        var deadline = Deadline.in(limit, bench.time());
        while (tutor.look().filter(it -> !it.progress().met()).isPresent() && !deadline.isOver()) {
            bench.time().pause(Player.PAUSE);
        }
        return troubles;
    }

    /** Ends the lesson, and takes down the lab that it has made. */
    public void stop() throws InterruptedException {
        if (bench.folder().kept(Tutor.MARK).isPresent()) {
            down();
        }
        new Services(bench.folder()).stop();
        new CommandLog(bench.folder(), Witness.READER).switchOff();
        desk.clear();
    }

    private void raise(Lesson lesson, Progress progress) throws InterruptedException {
        var start = lesson.startOf(progress.step());
        down();
        new Services(bench.folder()).stop();
        if (tutor.canRaise(start)) {
            bench.tell("Setting up the lab of this lesson …");
            new Stage(bench, new Player(bench, tutor, lesson, _ -> {}), progress).set(start);
        }
    }

    private void down() {
        if (bench.folder().kept(Tutor.MARK).isPresent()
                && new CommandLog(bench.folder(), "incident").isOn()) {
            var _ = bench.run(List.of("incident", "finish", "--give-up"), ""); // a lesson's own
        }
        var ran = bench.run(List.of("down"), "");
        if (ran.exit() != 0) {
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "cannot remove the existing lab: " + ran.said().strip());
        }
    }

    private void checkNothingIsLost(boolean replace) {
        var lab = bench.raised();
        if (replace || lab.isEmpty() || bench.folder().kept(Tutor.MARK).isPresent()) {
            return;
        }
        if (!isEmpty(lab.get())) {
            throw new LabFailure(
                    LabFailure.Kind.REFUSED,
                    ("a lab that no lesson created exists here (%s), and may hold your keys: pass --replace, or run `labctl down`; both remove its data%s")
                            .formatted(
                                    lab.get().lab().names(),
                                    lab.get().driver() instanceof MachineDriver
                                            ? " and destroy its machines; --seat 1 leaves them"
                                                    + " alone"
                                            : ""));
        }
    }

    /**
 * Whether the lab is cheap to recreate and every node reports that it never held a key.
 */
    private static boolean isEmpty(LiveLab lab) {
        return lab.lab().driver().equals(LabFile.usual().driver())
                && lab.lab().nodes().stream().allMatch(node -> isEmpty(lab, node));
    }

    private static boolean isEmpty(LiveLab lab, NodeSpec node) {
        var client = lab.client(node);
        return client.status().found().filter(it -> it.revision() <= 1).isPresent()
                && client.v2("").found().filter(it -> it.findValue("nodes") == null).isPresent();
    }
}
