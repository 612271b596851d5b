package turtlelab.classroom.lesson.engine;

import java.util.List;
import java.util.Optional;
import turtlelab.classroom.slowmotion.Move;
import turtlelab.common.text.Printable;

/**
 * The moves of a lab, divided before the first that is taken back.
 *
 * @param kept the moves to repeat on a new lab
 * @param undone never empty
 */
public record UndoPlan(List<Move> kept, List<Move> undone) {
    /**
     * Plans to take back the last command or click. Running time cannot be repeated, so it is taken back with
     * everything after it.
     */
    static Optional<UndoPlan> ofLastCommand(List<Move> moves) {
        int last = -1;
        for (int i = 0; i < moves.size(); i++) {
            var kind = moves.get(i).kind();
            if (moves.get(i).isMade() && !moves.get(i).continues()) {
                last = i;
            }
            if (kind == Move.Kind.RESUME) {
                break;
            }
        }
        return last < 0
                ? Optional.empty()
                : Optional.of(new UndoPlan(moves.subList(0, last), moves.subList(last, moves.size())));
    }

    /** A phrase for what is taken back. */
    public String describe() {
        long more = undone.stream().skip(1).filter(Move::isMade).count();
        return Printable.line(undone.getFirst().describe()) + (more == 0 ? "" : ", and " + more + " more");
    }
}
