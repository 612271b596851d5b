package turtlelab.labctl.warden;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.kind.Climate;
import turtlelab.labctl.fault.kind.Fault;
import turtlelab.labctl.fault.kind.Kind;
import turtlelab.labctl.lab.LiveLab;

/**
 * An updater that applies one kind of fault state to each node when it changes or the node restarts.
 */
final class Post<T> {

    private final Matter<T> matter;
    private final Map<NodeSpec, Told<T>> told = new HashMap<>();

    /**
 * Whether a previous fault daemon may have left state behind.
 */
    private final boolean inherits;

    /**
 * An injector of fault state that is kept on the node itself.
 */
    interface Matter<T> {
        Kind.Effect effect();

        /**
 * The desired state; empty if the node is to have no such fault.
 */
        Optional<T> wanted(LiveLab lab, NodeSpec node, Climate climate);

        /**
 * Returns false if the node cannot be updated now; throws a {@link LabFailure} on failure.
 */
        boolean tell(LiveLab lab, NodeSpec node, Optional<NodeProcess> daemon, Optional<T> wanted);
    }

    private record Told<T>(Optional<Long> pid, Optional<T> what) {}

    Post(Matter<T> matter, List<Fault> inherited) {
        this.matter = matter;
        this.inherits = inherited.stream().anyMatch(it -> it.kind().effect() == matter.effect());
    }

    void keepUp(LiveLab lab, NodeSpec node, Optional<NodeProcess> daemon, Climate climate) {
        var now = new Told<>(daemon.map(NodeProcess::pid), matter.wanted(lab, node, climate));
        var before = told.get(node);
        boolean staysWell =
                now.what().isEmpty() && (before == null ? !inherits : before.what().isEmpty());
        if (!staysWell && !now.equals(before) && matter.tell(lab, node, daemon, now.what())) {
            told.put(node, now);
        }
    }
}
