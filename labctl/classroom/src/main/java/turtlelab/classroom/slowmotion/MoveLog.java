package turtlelab.classroom.slowmotion;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import turtlelab.common.text.AtomicFile;
import turtlelab.labctl.fault.relay.MessageEvent;
import turtlelab.labctl.lab.AppendOnlyFile;

/**
 * The moves in a paused lesson's lab, one JSON line each. Without its file nothing is logged. The moves that one
 * instance adds count as one command.
 */
public final class MoveLog {
    private static final long MAX_BYTES = 2 << 20;

    private final AppendOnlyFile file;
    private boolean hasAdded;

    public MoveLog(Path file) {
        this.file = new AppendOnlyFile(file, MAX_BYTES);
    }

    /** Loaded only in a lab that logs its moves. */
    private static final class Mapper {
        static final JsonMapper JSON = new JsonMapper();

        private Mapper() {}
    }

    public void enable() {
        write(List.of());
    }

    /** Replaces the logged moves. */
    public void write(List<Move> moves) {
        AtomicFile.writePrivately(
                file.path(), moves.stream().map(it -> toLine(it) + "\n").collect(Collectors.joining()));
    }

    private static String toLine(Move move) {
        return Mapper.JSON.valueToTree(move).toString();
    }

    /** Whether later moves may be missing. */
    public boolean isFull() {
        return file.isFull();
    }

    public boolean isEnabled() {
        return file.exists();
    }

    void add(
            Move.Kind kind,
            List<String> words,
            String input,
            Map<String, NodeSummary> before,
            long message,
            List<MessageEvent> held) {
        var names = held.stream().map(Move::name).toList();
        file.appendIfPresent(toLine(new Move(kind, words, before, hasAdded, message, names, input)));
        hasAdded = true;
    }

    /** The moves in their order. A move is logged before it is made, so one whose line is torn was never made. */
    public List<Move> read() {
        return isEnabled() ? file.readJson(Mapper.JSON, Move.class) : List.of();
    }
}
