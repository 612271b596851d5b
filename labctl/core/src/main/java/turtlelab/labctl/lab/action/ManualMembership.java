package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.LabMembership;

/**
 * The membership changes of one node, one at a time and without guards, as a user of etcdctl makes them.
 *
 * @param timeout how long a change is repeated while the cluster refuses it
 */
public record ManualMembership(LiveLab lab, NodeSpec node, Duration timeout) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** Adds the node's member, without creating or starting the node. */
    public void add(boolean asLearner) throws InterruptedException {
        editor().add(node, asLearner);
    }

    /** Creates and launches the node of a member that was added. */
    public void join() throws InterruptedException {
        lab.createJoining(
                node, MemberEditor.initialCluster(lab, node, awaitListing().members()));
        lab.launch(node);
    }

    /** Promotes the learner once it has caught up. */
    public void promote() throws InterruptedException {
        editor().promote(awaitListing().memberOf(node).orElseThrow(), timeout);
    }

    /** Removes the node's member, and leaves the node as it is. */
    public void remove() throws InterruptedException {
        editor().remove(awaitListing().memberOf(node).orElseThrow());
    }

    private MemberEditor editor() {
        return new MemberEditor(lab, new NodeClient(lab.clientConfig()), timeout);
    }

    /** The list of the member that responds may lag behind the change that added this one. */
    private LabMembership awaitListing() throws InterruptedException {
        var nodes = Stream.concat(lab.spec().nodes().stream(), Stream.of(node))
                .distinct()
                .toList();
        var withNode = lab.withSpec(lab.spec().withNodes(nodes));
        var deadline = Deadline.in(timeout, lab.time());
        while (true) {
            var response = editor().client().members();
            var members = deadline.isOver()
                    ? response.orThrow()
                    : response.toOptional().orElse(List.of());
            var list = new LabMembership(withNode, node, members);
            if (list.has(node)) {
                return list;
            }
            if (deadline.isOver()) {
                throw LabException.refused(node.name() + " is not a member: add it first");
            }
            lab.time().pause(POLL_INTERVAL);
        }
    }
}
