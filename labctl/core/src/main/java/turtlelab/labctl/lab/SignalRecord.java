package turtlelab.labctl.lab;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.common.base.DebugLog;
import turtlelab.drivers.api.NodeSpec;

/**
 * The processes of one node that labctl has ended, by which other commands tell such an exit from a crash. The record
 * is one line: what labctl did last, and then the latest of those process IDs.
 */
public record SignalRecord(LabFolder folder, NodeSpec node) {
    private static final String LAUNCHED = "launched";
    private static final String ENDED = "ended";
    private static final int MAX_PIDS = 16;

    /** Whether labctl has sent SIGTERM or SIGKILL to this process. */
    public boolean hasEnded(long pid) {
        return read().contains(String.valueOf(pid));
    }

    /** Whether labctl has launched the node, and has not ended it since. */
    public boolean isLeftRunning() {
        return read().contains(LAUNCHED);
    }

    void recordLaunch() {
        write(Stream.of(LAUNCHED));
    }

    /** Must precede the signal, so that whoever sees the exit finds the record. */
    void recordEnd(long pid) {
        write(Stream.of(ENDED, String.valueOf(pid)));
    }

    private List<String> read() {
        return List.of(folder.saved(name()).orElse("").split(" ", -1));
    }

    private void write(Stream<String> latest) {
        var words = Stream.concat(latest, read().stream().skip(1)).distinct().limit(1 + MAX_PIDS);
        try {
            folder.save(name(), words.collect(Collectors.joining(" ")));
        } catch (UncheckedIOException e) { // A node must be stoppable on a full disk too.
            DebugLog.trace("the signal to " + node.name() + " was not recorded", e);
        }
    }

    private String name() {
        return "signals." + node.name();
    }
}
