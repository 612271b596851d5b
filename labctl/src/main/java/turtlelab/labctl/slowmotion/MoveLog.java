package turtlelab.labctl.slowmotion;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import turtlelab.common.text.AtomicFile;
import turtlelab.labctl.lab.SharedFile;

/** The moves of a challenge, one JSON line each. Without its file nothing is logged. */
public record MoveLog(Path file) {
    private static final long MAX_BYTES = 2 << 20;

    /** Loaded only in a challenge. */
    private static final class Mapper {
        static final JsonMapper JSON = new JsonMapper();

        private Mapper() {}
    }

    public void enable() {
        AtomicFile.writePrivately(file, "");
    }

    public boolean isEnabled() {
        return Files.exists(file);
    }

    void add(Move move) throws IOException {
        if (Files.size(file) < MAX_BYTES) {
            Files.writeString(file, Mapper.JSON.writeValueAsString(move) + "\n", StandardOpenOption.APPEND);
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
