package turtlelab.labctl.lab;

import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellOutput;
import turtlelab.drivers.machine.MachineDriver;

/** A reader of what a node's daemon has written to its output. A node that has never run has an empty log. */
public record NodeLog(LiveLab lab, NodeSpec node) {

    /**
     * At most this many last lines.
     *
     * @throws LabException if the log cannot be read
     */
    public List<String> readLast(int count) {
        var output = run(count);
        requireRead(output);
        return output.out().lines().toList();
    }

    /** The same for a caller that can do without the log; empty if it cannot be read. */
    public Optional<List<String>> findLast(int count) {
        var output = run(count);
        return wasRead(output) ? Optional.of(output.out().lines().toList()) : Optional.empty();
    }

    /**
     * Passes the last lines to the consumer, one at a time.
     *
     * @throws LabException if the log cannot be read
     */
    public void streamLast(int count, Consumer<String> line) throws InterruptedException {
        requireRead(lab.driver().shell(node).stream(lab.driver().log(node, count, false), line));
    }

    private ShellOutput run(int count) {
        return lab.driver().shell(node).run(lab.driver().log(node, count, false));
    }

    private void requireRead(ShellOutput output) {
        if (!wasRead(output)) {
            throw LabException.unavailable("the log of %s cannot be read (exit status %d): %s"
                    .formatted(node.name(), output.exitCode(), output.err().strip()));
        }
    }

    /** A machine's journal always exists. A file or a container exists only once the node has been launched. */
    private boolean wasRead(ShellOutput output) {
        return output.succeeded()
                || (!(lab.driver() instanceof MachineDriver)
                        && Files.notExists(lab.driver().location(node).log().onHost())
                        && lab.process(node).isEmpty());
    }
}
