package turtlelab.labctl.teach.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.common.text.Printable;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.slowmotion.Move;
import turtlelab.labctl.slowmotion.MoveLog;

/** The moves in a paused lesson's lab, as the participant sees them: numbered from 1, without the markers. */
public record MoveHistory(List<Move> moves) {

    /** Reads the lab's moves; none if there are too many to repeat. */
    public static MoveHistory read(LabFolder folder) {
        var log = new MoveLog(folder.moves());
        return new MoveHistory(log.isFull() ? List.of() : log.read());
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

    /** The plan that takes back the move of this number and all later ones. */
    UndoPlan planUndo(int number) {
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
    Optional<LabEvent.UndoableMove> findDeparture(LessonStep step) {
        var own = ofCurrentStep();
        int followed = Math.max(
                follow(step, LessonStep.Variant.SOLVE).moves(),
                follow(step, LessonStep.Variant.ALTERNATIVE).moves());
        long earlier = moves.stream().filter(Move::isMade).count() - own.size();
        return listUndoable().stream().skip(earlier + followed).findFirst();
    }

    /** The messages that the solution moves next, by line; none once the participant has left it. */
    List<LabEvent.MessagePattern> listNextMessages(LessonStep step) {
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
