package turtlelab.labctl.fault.daemon;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;

/** The machines that did not respond, each with a growing pause before it is called again. */
final class MachineBackoff {

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(32);

    private final Clock clock;
    private final Map<NodeSpec, Loss> losses = new HashMap<>();

    private record Loss(MachineLostException cause, Duration pause, Deadline retry) {}

    MachineBackoff(Clock clock) {
        this.clock = clock;
    }

    void recordLoss(NodeSpec node, MachineLostException cause) {
        var before = losses.get(node);
        var pause =
                before == null ? FIRST_PAUSE : Collections.min(List.of(before.pause.multipliedBy(2), LONGEST_PAUSE));
        losses.put(node, new Loss(cause, pause, Deadline.in(pause, clock)));
    }

    void recordResponse(NodeSpec node) {
        losses.remove(node);
    }

    Optional<MachineLostException> lossOf(NodeSpec node) {
        return Optional.ofNullable(losses.get(node)).map(Loss::cause);
    }

    boolean isRetryDue(NodeSpec node) {
        var loss = losses.get(node);
        return loss != null && loss.retry.isOver();
    }
}
