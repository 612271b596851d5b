package turtlelab.labctl.warden;

import java.util.Optional;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.join.hardship.Hardship;
import turtlelab.labctl.fault.NodeControlClient;
import turtlelab.labctl.fault.kind.Climate;
import turtlelab.labctl.fault.kind.Kind;
import turtlelab.labctl.lab.LiveLab;

/**
 * An injector of disk and clock faults, through each turtled's control socket.
 */
final class Switches implements Post.Matter<Hardship> {

    @Override
    public Kind.Effect effect() {
        return Kind.Effect.SWITCH;
    }

    @Override
    public Optional<Hardship> wanted(LiveLab lab, NodeSpec node, Climate climate) {
        return Optional.of(climate.hardship(node.name())).filter(it -> !it.equals(Hardship.NONE));
    }

    @Override
    public boolean tell(
            LiveLab lab, NodeSpec node, Optional<NodeProcess> daemon, Optional<Hardship> wanted) {
        if (daemon.isEmpty() || daemon.get().paused()) {
            return daemon.isEmpty(); // the next process starts without faults
        }
        new NodeControlClient(lab, node).send(wanted.orElse(Hardship.NONE).line());
        return true;
    }
}
