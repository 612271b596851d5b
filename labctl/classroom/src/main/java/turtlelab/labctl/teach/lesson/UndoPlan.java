package turtlelab.labctl.teach.lesson;

import java.util.List;
import java.util.Optional;
import turtlelab.common.text.Printable;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.slowmotion.Move;
import turtlelab.labctl.slowmotion.MoveLog;

/**
 * The moves of a lab, divided before the first that is taken back.
 *
 * @param kept the moves to repeat on a new lab
 * @param undone never empty
 */
record UndoPlan(List<Move> kept, List<Move> undone) {
    /** Returns the plan for this lab; empty if it has no move to take back. */
    static Optional<UndoPlan> find(LabFolder folder) {
        var log = new MoveLog(folder.moves());
        return log.isFull() ? Optional.empty() : of(log.read());
    }

    /** Returns the plan for this lab, or throws the reason why there is none. */
    static UndoPlan require(LabFolder folder) {
        var reason = new MoveLog(folder.moves()).isFull()
                ? "this lab has too many moves to repeat"
                : "there is no move to undo";
        return find(folder)
                .orElseThrow(() -> LabException.refused(reason + ": `labctl lesson retry` begins the step again"));
    }

    /** Running time cannot be repeated, so it is taken back with everything after it. */
    static Optional<UndoPlan> of(List<Move> moves) {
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
    String describe() {
        long more = undone.stream().skip(1).filter(Move::isMade).count();
        return Printable.line(undone.getFirst().describe()) + (more == 0 ? "" : ", and " + more + " more");
    }
}
