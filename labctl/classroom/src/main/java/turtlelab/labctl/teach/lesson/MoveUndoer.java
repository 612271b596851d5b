package turtlelab.labctl.teach.lesson;

import java.util.ArrayList;
import java.util.List;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.common.text.Printable;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.slowmotion.Move;
import turtlelab.labctl.slowmotion.MoveLog;
import turtlelab.labctl.slowmotion.TimeController;

/**
 * An undoer of moves in a paused lesson. Real processes cannot go back, so it repeats the others on a new lab.
 */
public final class MoveUndoer {
    private final LessonHost host;
    private final LessonController controller;
    private final LessonChecker checker;
    private final ProgressStore store;

    public MoveUndoer(LessonHost host) {
        this.host = host;
        controller = new LessonController(host);
        checker = controller.checker();
        store = checker.store();
    }

    /** Takes back the last move, also if it belongs to an earlier step, and returns a phrase for it. */
    public String undo(LessonSession session) throws InterruptedException {
        return undo(session, UndoPlan.require(host.folder()));
    }

    /** Takes back the move of this number and all later ones, and returns a phrase for them. */
    public String undoFrom(LessonSession session, int number) throws InterruptedException {
        return undo(session, MoveHistory.read(host.folder()).planUndo(number));
    }

    private String undo(LessonSession session, UndoPlan plan) throws InterruptedException {
        var lesson = session.lesson();
        int first = session.progress().step();
        while (first > 1 && lesson.step(first).start().isEmpty()) {
            first--;
        }
        try (var _ = store.setup().begin(session.progress())) {
            controller.start(store.draft(), store.origin(), store.target(), false, first);
            try { // Each repeated move is logged as a command of its own, so the log is written again.
                new MoveLog(host.folder().moves()).write(repeat(lesson, plan));
            } finally {
                store.progress().ifPresent(now -> store.change(now, it -> it.continuing(session.progress())));
            }
        }
        return plan.describe();
    }

    /** Returns the kept moves with the numbers that their messages have now. */
    private List<Move> repeat(Lesson lesson, UndoPlan plan) throws InterruptedException {
        var lab = host.existingLab().orElseThrow();
        var time = new TimeController(lab, false);
        var runner = new LessonLineRunner(host, checker, lesson, _ -> {}, true);
        var repeated = new ArrayList<Move>();
        for (var move : plan.kept()) {
            if (!move.continues()) {
                var _ = checker.check(); // a `once` condition needs the states that the participant's commands left
            }
            var progress = store.progress().orElseThrow();
            if (move.kind() == Move.Kind.STEP) {
                controller.beginStep(lesson, store.change(progress, it -> it.before(it.step() + 1)));
                repeated.add(move);
                continue;
            }
            controller.showProgress("Repeating: " + Printable.line(move.describe()));
            var problem = new MoveRepeater(lab, runner, progress).make(move, time);
            if (problem.isPresent()) {
                throw createFailure(
                        "`%s` was not possible (%s)".formatted(Printable.line(move.describe()), problem.get()));
            }
            var logged = new MoveLog(host.folder().moves()).read();
            boolean wasMade = !logged.isEmpty() && logged.getLast().words().equals(move.words());
            repeated.add(move.withMessage(wasMade ? logged.getLast().message() : 0));
        }
        var now = time.summarize();
        for (var then : plan.undone().getFirst().before().entrySet()) {
            var summary = now.get(then.getKey());
            if (summary == null || !summary.hasRoleAndLogOf(then.getValue())) {
                throw createFailure(then.getKey() + " is in another state");
            }
        }
        return repeated;
    }

    private static LabException createFailure(String what) {
        return LabException.unavailable("your earlier moves went differently on the new lab, whose timers are random: "
                + what + ". Go on from here, or run `labctl lesson retry`");
    }
}
