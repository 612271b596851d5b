package turtlelab.labctl.lab.action;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.InitialClusterFormatter;
import turtlelab.common.client.MembershipChanger;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.client.RetryLoop;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.lab.LiveLab;

/** The membership changes of a lab's nodes, through one member of the running cluster. */
record MemberEditor(LiveLab lab, NodeClient client, Duration retryTimeout) {
    MemberEditor(LiveLab lab, NodeClient client) {
        this(lab, client, RetryLoop.TIMEOUT);
    }

    RemoteMember add(NodeSpec node, boolean learner) throws InterruptedException {
        try {
            return changer(retryTimeout)
                    .add(List.of(lab.urls(node).peer()), learner)
                    .member();
        } catch (IOException | GatewayException e) {
            throw new LabException(LabException.Kind.UNAVAILABLE, client.explain(e), e);
        }
    }

    void remove(RemoteMember member) throws InterruptedException {
        try {
            var _ = changer(retryTimeout).remove(member.id());
        } catch (IOException | GatewayException e) {
            throw new LabException(LabException.Kind.UNAVAILABLE, client.explain(e), e);
        }
    }

    void promote(RemoteMember member, Duration timeout) throws InterruptedException {
        try {
            changer(timeout).promote(member.id());
        } catch (IOException | GatewayException e) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    "the learner %s did not catch up within %d s: %s"
                            .formatted(member.hex(), timeout.toSeconds(), client.explain(e)),
                    e);
        }
    }

    private MembershipChanger changer(Duration timeout) {
        return new MembershipChanger(client.gateway(), RetryLoop.untilDenied(lab.time(), timeout));
    }

    /** The initial-cluster value for this joining node, including itself. */
    static String initialCluster(LiveLab lab, NodeSpec node, List<RemoteMember> members) {
        var own = lab.urls(node).peer();
        // The list may be from before the node's member was added.
        var joining = new RemoteMember(0, node.name(), List.of(own), List.of(), false);
        var all = new ArrayList<>(members);
        all.removeIf(it -> it.peerUrls().contains(own));
        all.add(joining);
        return InitialClusterFormatter.format(all, joining::equals, node.name());
    }
}
