package turtlelab.labctl.slowmotion;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import turtlelab.common.text.AtomicFile;
import turtlelab.labctl.fault.relay.MessageEvent;
import turtlelab.labctl.lab.SharedFile;

/**
 * The moves in a paused lesson's lab, one JSON line each. Without its file nothing is logged. The moves that one
 * instance adds count as one command.
 */
public final class MoveLog {
    private static final long MAX_BYTES = 2 << 20;

    private final Path file;
    private boolean hasAdded;

    public MoveLog(Path file) {
        this.file = file;
    }

    /** Loaded only in a lab that logs its moves. */
    private static final class Mapper {
        static final JsonMapper JSON = new JsonMapper();

        private Mapper() {}
    }

    public void enable() {
        AtomicFile.writePrivately(file, "");
    }

    /** Replaces the logged moves. */
    public void write(List<Move> moves) {
        AtomicFile.writePrivately(file, moves.stream().map(MoveLog::toLine).collect(Collectors.joining()));
    }

    private static String toLine(Move move) {
        return Mapper.JSON.valueToTree(move) + "\n";
    }

    /** Whether later moves may be missing. */
    public boolean isFull() {
        return file.toFile().length() >= MAX_BYTES;
    }

    public boolean isEnabled() {
        return Files.exists(file);
    }

    void add(
            Move.Kind kind,
            List<String> words,
            String input,
            Map<String, NodeSummary> before,
            long message,
            List<MessageEvent> held)
            throws IOException {
        if (!isFull()) {
            var names = held.stream().map(Move::name).toList();
            Files.writeString(
                    file,
                    toLine(new Move(kind, words, before, hasAdded, message, names, input)),
                    StandardOpenOption.APPEND);
            hasAdded = true;
        }
    }

    /** The moves in their order; a line that a killed command left incomplete ends them. */
    public List<Move> read() {
        var moves = new ArrayList<Move>();
        try {
            for (var line : SharedFile.read(file).orElse("").lines().toList()) {
                moves.add(Mapper.JSON.readValue(line, Move.class));
            }
            return moves;
        } catch (JsonProcessingException _) {
            return moves;
        }
    }
}
