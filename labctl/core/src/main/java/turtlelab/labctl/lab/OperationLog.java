package turtlelab.labctl.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import turtlelab.common.base.DebugLog;
import turtlelab.common.text.Printable;
import turtlelab.drivers.api.NodeSpec;

/**
 * A writer of what labctl does to a lab, so that a check in another process can follow it with an {@link
 * OperationReader}. Each operation has the lines {@code begin PID NUMBER WORDS} and {@code end PID NUMBER}. An
 * operation inside another is not logged. Used by one thread at a time.
 */
public final class OperationLog {
    static final String BEGIN = "begin";
    private static final long MAX_BYTES = 256 << 10;
    private static final AtomicLong NUMBERS = new AtomicLong();

    private final LabFolder folder;
    private boolean isBusy;

    /** An operation that ends when it is closed. */
    public interface Operation extends AutoCloseable {
        @Override
        void close();
    }

    public OperationLog(LabFolder folder) {
        this.folder = folder;
    }

    /** Logs the beginning of the operation that this command of labctl asks for. */
    public Operation begin(String command, List<NodeSpec> nodes) {
        if (isBusy) {
            return () -> {};
        }
        isBusy = true;
        var id = ProcessHandle.current().pid() + " " + NUMBERS.incrementAndGet();
        var names = nodes.stream().map(it -> " " + it.name()).collect(Collectors.joining());
        append(BEGIN + " " + id + " " + Printable.line(command.strip()) + names);
        return () -> {
            isBusy = false;
            append("end " + id);
        };
    }

    private void append(String line) {
        if (!folder.isRecorded()) { // The lab is just being created or removed.
            return;
        }
        try {
            var file = folder.operations();
            Files.createDirectories(file.resolveSibling(""));
            if (Files.exists(file) && Files.size(file) > MAX_BYTES) {
                Files.delete(file);
            }
            Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) { // The operation must work on a full disk too.
            DebugLog.trace("an operation was not logged", e);
        }
    }
}
