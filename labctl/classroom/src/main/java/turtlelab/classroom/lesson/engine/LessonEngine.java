package turtlelab.classroom.lesson.engine;

import java.util.ArrayList;
import java.util.List;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.engine.LessonEffect.Action;
import turtlelab.classroom.slowmotion.Move;
import turtlelab.drivers.exec.LabException;

/**
 * The state machine of a lesson. It touches no lab, file or clock: a state and an event go in, and a new state and a
 * list of effects come out, which the caller carries out in their order.
 */
public final class LessonEngine {
    private LessonEngine() {}

    /**
     * What follows from an event.
     *
     * @param state where the participant will be after the effects, which a view shows meanwhile
     */
    public record Transition(LessonState state, List<LessonEffect> effects) {
        /** Whether the effects delete the keys of the existing lab. */
        public boolean replacesLab() {
            return effects.contains(Action.REMOVE_LAB);
        }
    }

    /**
     * Decides what follows from an event.
     *
     * @throws LabException if the event names a step, a move or an answer that does not exist
     */
    public static Transition next(LessonState state, LessonEvent event) {
        return switch (event) {
            case LessonEvent.Started(int step, long now) -> start(state.lesson(), step, now);
            case LessonEvent.Retried(int step, long now) -> retry(state, step, now);
            case LessonEvent.Advanced() ->
                new Transition(
                        state.with(state.progress().next()),
                        planAdvance(state.lesson(), state.progress().step()));
            case LessonEvent.Undone(var from, long now) ->
                undo(state, state.moves().planUndo(from), now);
            case LessonEvent.ProgressEvent it ->
                new Transition(state.with(update(state.lesson(), state.progress(), it)), List.of());
        };
    }

    /** Returns the progress after an event that has no effects. */
    public static LessonProgress update(Lesson lesson, LessonProgress progress, LessonEvent.ProgressEvent event) {
        var step = lesson.step(progress.step());
        return switch (event) {
            case LessonEvent.StepPrepared(long now) -> progress.begunAt(now);
            case LessonEvent.StepMet(long now) -> progress.metAt(now);
            case LessonEvent.StepLeft() -> progress.next();
            case LessonEvent.StepPassed() -> progress.before(progress.step() + 1);
            case LessonEvent.CountsRestored(var earlier) -> progress.continuing(earlier);
            case LessonEvent.CheckRequested() ->
                progress.met() ? progress.checked().told() : progress.checked();
            case LessonEvent.ResultShown() -> progress.told();
            case LessonEvent.HintRequested() ->
                progress.here().hints() < step.hints().size() ? progress.hinted() : progress;
            case LessonEvent.Predicted(int answer) -> progress.predicted(requireAnswer(step, answer));
        };
    }

    private static int requireAnswer(LessonStep step, int answer) {
        int answers = step.predict()
                .orElseThrow(() -> LabException.invalid("this step has no question: see `labctl lesson`"))
                .answers()
                .size();
        if (answer < 1 || answer > answers) {
            throw LabException.invalid("there is no answer %d: use 1 to %d".formatted(answer, answers));
        }
        return answer;
    }

    /** A later step is reached by running the solutions of the steps before it. */
    private static Transition start(Lesson lesson, int step, long now) {
        int steps = lesson.steps().size();
        if (step < 1 || step > steps) {
            throw LabException.invalid("%s has no step %d: use 1 to %d".formatted(lesson.name(), step, steps));
        }
        var initial = LessonState.initial(lesson, now);
        int first = lesson.firstToReplay(step);
        var effects = new ArrayList<LessonEffect>();
        effects.add(new LessonEffect.StoreLesson(initial.progress().before(first)));
        effects.addAll(List.of(Action.REMOVE_LAB, Action.DELETE_RECORDING, Action.CREATE_LAB, Action.PREPARE_STEP));
        for (int earlier = first; earlier < step; earlier++) {
            effects.add(Action.SOLVE_STEP);
            effects.addAll(planAdvance(lesson, earlier));
        }
        return new Transition(initial.with(initial.progress().before(step)), effects);
    }

    private static Transition retry(LessonState state, int step, long now) {
        var effects = new ArrayList<>(start(state.lesson(), step, now).effects());
        effects.add(restoreCounts(state));
        return new Transition(returnTo(state, step, MoveHistory.NONE), effects);
    }

    private static List<LessonEffect> planAdvance(Lesson lesson, int from) {
        var next = lesson.step(from + 1);
        var effects = new ArrayList<LessonEffect>();
        if (next.repeatsMoves()) {
            effects.add(Action.SAVE_CHALLENGE);
        }
        effects.add(new LessonEffect.UpdateProgress(new LessonEvent.StepLeft()));
        if (next.start().isPresent()) {
            effects.addAll(List.of(Action.REMOVE_LAB, Action.CREATE_LAB));
        }
        if (next.repeatsMoves()) {
            effects.add(Action.REPEAT_CHALLENGE);
        }
        effects.add(Action.PREPARE_STEP);
        return effects;
    }

    /**
     * Real processes cannot go back, so the lab is set up again and the kept moves are repeated. The counts are
     * restored in each step on the way, since a move may turn out to be impossible and leave the participant there.
     */
    private static Transition undo(LessonState state, UndoPlan plan, long now) {
        int step = state.progress().step();
        while (step > 1 && state.lesson().step(step).start().isEmpty()) {
            step--;
        }
        var effects = new ArrayList<>(retry(state, step, now).effects());
        for (var move : plan.kept()) {
            if (!move.continues()) {
                effects.add(Action.CHECK_STEP); // a `once` condition needs the state that each command has left
            }
            if (move.kind() == Move.Kind.STEP) {
                step++;
                effects.add(new LessonEffect.UpdateProgress(new LessonEvent.StepPassed()));
                effects.addAll(List.of(Action.PREPARE_STEP, restoreCounts(state)));
            } else {
                effects.add(new LessonEffect.RepeatMove(move));
            }
        }
        effects.add(new LessonEffect.RequireNodes(plan.undone().getFirst().before()));
        return new Transition(returnTo(state, step, new MoveHistory(plan.kept())), effects);
    }

    private static LessonEffect restoreCounts(LessonState state) {
        return new LessonEffect.UpdateProgress(new LessonEvent.CountsRestored(state.progress()));
    }

    private static LessonState returnTo(LessonState state, int step, MoveHistory moves) {
        return new LessonState(state.lesson(), state.progress().before(step).continuing(state.progress()), moves);
    }
}
