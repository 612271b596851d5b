package turtlelab.labctl.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A reader of the operations that labctl begins on a lab from now on, in whatever process. Used by one thread at a
 * time.
 */
public final class OperationReader {
    private static final Pattern LINE = Pattern.compile("(begin|end) ((\\d{1,18}) \\d+) ?(.*)");

    private final Path file;

    /** The process of each operation that has not ended. */
    private final Map<String, Long> open = new LinkedHashMap<>();

    private long offset;

    /** The beginning or the end of an operation. */
    public sealed interface Event {
        record Begun(String id, String words) implements Event {}

        record Ended(String id) implements Event {}
    }

    public OperationReader(LabFolder folder) {
        file = folder.operations();
        offset = file.toFile().length();
    }

    /** What has happened since the last call. An operation also ends with its process. */
    public List<Event> poll() {
        var events = new ArrayList<Event>();
        for (var text : readNewLines()) {
            var line = LINE.matcher(text);
            if (line.matches() && line.group(1).equals(OperationLog.BEGIN)) {
                open.put(line.group(2), Long.parseLong(line.group(3)));
                events.add(new Event.Begun(line.group(2), line.group(4)));
            } else if (line.matches() && open.remove(line.group(2)) != null) {
                events.add(new Event.Ended(line.group(2)));
            }
        }
        for (var operation : Map.copyOf(open).entrySet()) {
            if (ProcessHandle.of(operation.getValue()).isEmpty()) {
                open.remove(operation.getKey());
                events.add(new Event.Ended(operation.getKey()));
            }
        }
        return events;
    }

    private List<String> readNewLines() {
        long length = file.toFile().length();
        if (length < offset) { // The file was begun again.
            offset = 0;
        }
        if (length == offset) {
            return List.of();
        }
        try (var in = new FileInputStream(file.toFile())) {
            in.skipNBytes(offset);
            var text = new String(in.readAllBytes(), UTF_8);
            var complete = text.substring(0, text.lastIndexOf('\n') + 1);
            offset += complete.getBytes(UTF_8).length;
            return complete.lines().toList();
        } catch (IOException _) { // The lab has just been removed.
            return List.of();
        }
    }
}
