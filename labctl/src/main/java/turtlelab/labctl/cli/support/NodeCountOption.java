package turtlelab.labctl.cli.support;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import turtlelab.drivers.exec.LabException;

/** The option that overrides the node count of {@code lab.yaml}. */
public final class NodeCountOption {

    private static final List<Integer> SUPPORTED = List.of(1, 3, 5, 7);

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of nodes: 1, 3, 5 or 7 (default: from lab.yaml, or 3).")
    private Optional<Integer> count = Optional.empty();

    /**
     * The requested count, if any.
     *
     * @throws LabException if it is not a supported cluster size
     */
    public Optional<Integer> value() {
        count.ifPresent(it -> check("--nodes " + it, it));
        return count;
    }

    /**
     * Also accepts the count as a positional argument: {@code labctl up 5}.
     *
     * @throws LabException also if two counts conflict, or the argument is not a number
     */
    public Optional<Integer> or(String positional) {
        if (positional.isEmpty()) {
            return value();
        }
        if (!positional.matches("[0-9]{1,3}")) {
            throw LabException.invalid("'%s' is not a number of nodes; `labctl start %s` starts a single node"
                    .formatted(positional, positional));
        }
        int number = Integer.parseInt(positional);
        count.filter(it -> it != number).ifPresent(it -> {
            throw LabException.invalid("%d nodes or %d? Specify only one".formatted(number, it));
        });
        check(positional + " nodes", number);
        return Optional.of(number);
    }

    /**
     * Checks that the count is a supported cluster size.
     *
     * @param source the source of the number, for the message
     * @throws LabException if it is not
     */
    static void check(String source, int count) {
        if (!SUPPORTED.contains(count)) {
            throw LabException.invalid(source + ": use 1, 3, 5 or 7; an even number tolerates no more failures");
        }
    }
}
