package turtlelab.labctl.lesson;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.Start;
import turtlelab.classroom.lesson.check.Moment;
import turtlelab.classroom.lesson.check.Names;
import turtlelab.classroom.lesson.check.Scene;
import turtlelab.classroom.lesson.check.Story;
import turtlelab.classroom.lesson.check.Word;
import turtlelab.classroom.lesson.progress.Progress;
import turtlelab.labctl.fault.Book;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Programs;
import turtlelab.labctl.lab.Seat;

/**
 * A checker that evaluates the current step against the lab and records the learner's progress.
 */
public final class Tutor {
    /**
 * The key under which a lab stores the name of the lesson that created it.
 */
    static final String MARK = "lesson";

    static final String NOT_READY =
            "The lab of this step is not ready. If it is not being created: `labctl lesson reset`.";
    static final String GONE =
            "The lab of this lesson is gone. `labctl lesson reset` begins the lesson again.";

    private final LabFolder folder;
    private final Desk desk;
    private final Supplier<Optional<LiveLab>> lab;
    private final boolean hasEtcd;

    public Tutor(LabFolder folder, Supplier<Optional<LiveLab>> lab, Programs programs) {
        this.folder = folder;
        this.desk = new Desk(folder);
        this.lab = lab;
        this.hasEtcd = programs.onPath("etcd").isPresent();
    }

    /**
 * Checks the step and records it if met; empty if no lesson is active.
 */
    public Optional<Sitting> look() throws InterruptedException {
        var progress = desk.progress();
        if (progress.isEmpty()) {
            return Optional.empty();
        }
        var sitting = judge(desk.draft().read(), progress.get());
        return Optional.of(
                sitting.unmet().isEmpty() ? note(sitting, it -> it.metAt(Book.now())) : sitting);
    }

    /**
 * Stores a change to the learner's progress.
 */
    public Sitting note(Sitting sitting, UnaryOperator<Progress> change) {
        return sitting.with(desk.change(sitting.progress(), change));
    }

    private Sitting judge(Lesson lesson, Progress progress) throws InterruptedException {
        var start = lesson.startOf(progress.step());
        boolean isRecorded = !canRaise(start);
        if (!progress.hasBegun() || progress.met()) {
            var history = desk.history().read();
            var last = history.isEmpty() ? Scene.NOTHING : history.getLast().scene();
            var unmet = progress.met() ? List.<String>of() : List.of(NOT_READY);
            return new Sitting(lesson, progress, names(lesson, last, history), isRecorded, unmet);
        }
        var story = story(lesson, progress);
        if (isRecorded) {
            return new Sitting(lesson, progress, story.names(), true, List.of());
        }
        boolean isGone = start.size() > 0 && !folder.kept(MARK).equals(Optional.of(lesson.name()));
        var unmet = isGone ? List.of(GONE) : story.unmet(lesson.step(progress.step()).check());
        return new Sitting(lesson, progress, story.names(), false, unmet);
    }

    boolean canRaise(Start start) {
        return hasEtcd || !start.needsEtcd();
    }

    /**
 * The observations of this step, including a new one.
 */
    Story story(Lesson lesson, Progress progress) throws InterruptedException {
        var asked = lesson.step(progress.step()).clauses();
        boolean measures = asked.anyMatch(it -> it.get(Word.WRITE_MS).isPresent());
        long at = Book.now();
        var scene = scene(lesson, measures);
        var history = desk.history().read();
        if (history.isEmpty() || !history.getLast().scene().equals(scene.unmeasured())) {
            desk.history().add(Moment.seen(at, scene.unmeasured()));
        }
        var since = history.stream().filter(it -> it.at() >= progress.here().began());
        var moments = Stream.concat(since, Stream.of(Moment.seen(at, scene))).toList();
        return new Story(moments, names(lesson, scene, history));
    }

    /**
 * Marks the start of the step; only later events count for it.
 */
    void begin(Lesson lesson, Progress progress) throws InterruptedException {
        var scene = scene(lesson, false);
        long now = Book.now();
        desk.history().force(Moment.seen(now, scene));
        var _ = desk.change(progress, it -> it.begunAt(now));
    }

    Scene scene(Lesson lesson, boolean measures) throws InterruptedException {
        var live = lab.get();
        return live.isEmpty()
                ? Scene.NOTHING
                : new Onlooker(live.get(), lesson.clauses().toList()).look(measures);
    }

    Names names(Lesson lesson, Scene scene, List<Moment> history) {
        var host = folder.seat().map(Seat::host).orElse("127.0.0.1");
        return new Names(scene, Map.of("host", host, "scratch", desk.scratch().toString()))
                .with(lesson.learned(), history);
    }
}
