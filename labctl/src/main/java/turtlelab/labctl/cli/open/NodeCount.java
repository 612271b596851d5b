package turtlelab.labctl.cli.open;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import turtlelab.drivers.exec.LabFailure;

/**
 * The option that overrides the node count of {@code lab.yaml}.
 */
public final class NodeCount {

    private static final List<Integer> USEFUL = List.of(1, 3, 5, 7);

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of nodes: 1, 3, 5 or 7 (default: from lab.yaml, or 3).")
    private Optional<Integer> count = Optional.empty();

    /**
 * The requested count, if any.
 * @throws LabFailure if it is not a supported cluster size
 */
    public Optional<Integer> value() {
        count.ifPresent(it -> check("--nodes " + it, it));
        return count;
    }

    /**
 * Also accepts the count as a positional argument: {@code labctl up 5}.
 * @throws LabFailure also if two counts conflict, or the argument is not a number
 */
    public Optional<Integer> or(String alone) {
        if (alone.isEmpty()) {
            return value();
        }
        if (!alone.matches("[0-9]{1,3}")) {
            throw wrong(
                    "'%s' is not a number of nodes; `labctl start %s` starts a single node"
                            .formatted(alone, alone));
        }
        int number = Integer.parseInt(alone);
        count.filter(it -> it != number)
                .ifPresent(
                        it -> {
                            throw wrong("%d nodes or %d? Specify only one".formatted(number, it));
                        });
        check(alone + " nodes", number);
        return Optional.of(number);
    }

    /**
 * Checks that the count is a supported cluster size.
 * @param what the source of the number, for the message
 * @throws LabFailure if it is not
 */
    static void check(String what, int count) {
        if (!USEFUL.contains(count)) {
            throw wrong(what + ": use 1, 3, 5 or 7; an even number tolerates no more failures");
        }
    }

    private static LabFailure wrong(String message) {
        return new LabFailure(LabFailure.Kind.CONFIGURATION, message);
    }
}
