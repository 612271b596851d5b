package turtlelab.classroom.lesson.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.slowmotion.Move;
import turtlelab.common.text.Printable;
import turtlelab.drivers.exec.LabException;

/**
 * The moves in a paused lesson's lab, as the participant sees them: numbered from 1, without the markers.
 *
 * @param isTooLong whether the lab has had more moves than its log holds, so that none can be repeated
 */
public record MoveHistory(List<Move> moves, boolean isTooLong) {
    public static final MoveHistory NONE = new MoveHistory(List.of());
    public static final MoveHistory TOO_LONG = new MoveHistory(List.of(), true);

    public MoveHistory(List<Move> moves) {
        this(moves, false);
    }

    /** The moves that can be taken back. Running time cannot be repeated, so its start is the last of them. */
    public List<LabEvent.UndoableMove> listUndoable() {
        var all = new ArrayList<LabEvent.UndoableMove>();
        for (var move : moves) {
            if (move.isMade()) {
                all.add(new LabEvent.UndoableMove(all.size() + 1, move.message(), Printable.line(move.describe())));
            }
            if (move.kind() == Move.Kind.RESUME) {
                break;
            }
        }
        return all;
    }

    /** A phrase for what an undo without a number would take back; empty if there is no move. */
    public Optional<String> describeLast() {
        return UndoPlan.ofLastCommand(moves).map(UndoPlan::describe);
    }

    /**
     * Plans to take back the move of this number and all later ones, or else the last command or click.
     *
     * @throws LabException with the reason why that is not possible
     */
    public UndoPlan planUndo(OptionalInt from) {
        var plan = from.isPresent() ? planUndoFrom(from.getAsInt()) : planUndoOfLast();
        var made = plan.kept().stream().filter(Move::isMade).toList();
        for (int i = 0; i < made.size(); i++) {
            if (made.get(i).lacksInput()) {
                var message = "move %d cannot be repeated, since its input is not stored:"
                        + " run `labctl lesson undo --from %d`";
                throw LabException.refused(message.formatted(i + 1, i + 1));
            }
        }
        return plan;
    }

    private UndoPlan planUndoOfLast() {
        var reason = isTooLong ? "this lab has too many moves to repeat" : "there is no move to undo";
        return UndoPlan.ofLastCommand(moves)
                .orElseThrow(() -> LabException.refused(reason + ": `labctl lesson retry` begins the step again"));
    }

    private UndoPlan planUndoFrom(int number) {
        if (number < 1 || number > listUndoable().size()) {
            throw LabException.invalid(
                    "there is no move %d to undo: see `labctl lesson undo --list`".formatted(number));
        }
        int index = IntStream.range(0, moves.size())
                .filter(i -> moves.get(i).isMade())
                .toArray()[number - 1];
        return new UndoPlan(moves.subList(0, index), moves.subList(index, moves.size()));
    }

    /** The first move that none of the step's solutions makes. Before it, the step could still be finished. */
    public Optional<LabEvent.UndoableMove> findDeparture(LessonStep step) {
        var own = ofCurrentStep();
        int followed = Math.max(
                follow(step, LessonStep.Variant.SOLVE).moves(),
                follow(step, LessonStep.Variant.ALTERNATIVE).moves());
        long earlier = moves.stream().filter(Move::isMade).count() - own.size();
        return listUndoable().stream().skip(earlier + followed).findFirst();
    }

    /** The messages that the solution moves next, by line; none once the participant has left it. */
    public List<LabEvent.MessagePattern> listNextMessages(LessonStep step) {
        var position = follow(step, LessonStep.Variant.SOLVE);
        var next = new ArrayList<LabEvent.MessagePattern>();
        for (var leg : position.rest()) {
            if (position.moves() < ofCurrentStep().size()
                    || !(leg instanceof SolutionRoute.Messages(var kind, var selector, var _))) {
                break;
            }
            next.add(new LabEvent.MessagePattern(
                    selector.from(), selector.to(), selector.kinds(), kind == Move.Kind.DROP));
        }
        return next;
    }

    private SolutionRoute.Position follow(LessonStep step, LessonStep.Variant variant) {
        return SolutionRoute.of(step.lines(variant)).follow(ofCurrentStep());
    }

    private List<Move> ofCurrentStep() {
        return moves.reversed().stream()
                .takeWhile(it -> it.kind() != Move.Kind.STEP)
                .filter(Move::isMade)
                .toList()
                .reversed();
    }
}
