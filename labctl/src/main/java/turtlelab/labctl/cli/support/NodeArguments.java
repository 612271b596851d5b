package turtlelab.labctl.cli.support;

import java.util.ArrayList;
import java.util.List;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;

/** A resolver of command-line names to the nodes of a lab. */
public final class NodeArguments {

    /** The name that selects the current leader. */
    public static final String LEADER = "leader";

    private NodeArguments() {}

    /** The nodes of these names; all of the lab where none is named. */
    public static List<NodeSpec> named(LiveLab lab, List<String> names) throws InterruptedException {
        if (names.isEmpty()) {
            return lab.spec().nodes();
        }
        var nodes = new ArrayList<NodeSpec>();
        for (var name : names) {
            nodes.add(named(lab, name));
        }
        return nodes.stream().distinct().toList();
    }

    /** The node of this name, which may be {@link #LEADER}. */
    public static NodeSpec named(LiveLab lab, String name) throws InterruptedException {
        return name.equals(LEADER) ? leader(lab) : lab.spec().node(name);
    }

    private static NodeSpec leader(LiveLab lab) throws InterruptedException {
        return new ClusterProbe(lab)
                .settle()
                .leader()
                .orElseThrow(
                        () -> LabException.unhealthy("there is no leader: `labctl up` starts the nodes that are down"))
                .node();
    }
}
