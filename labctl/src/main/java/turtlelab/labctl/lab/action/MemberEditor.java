package turtlelab.labctl.lab.action;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.MembershipChanger;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.client.RetryLoop;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.lab.LiveLab;

/** The membership changes of a lab's nodes, through one member of the running cluster. */
record MemberEditor(LiveLab lab, NodeClient client) {

    RemoteMember add(NodeSpec node, boolean learner) throws InterruptedException {
        try {
            return changer(RetryLoop.TIMEOUT)
                    .add(List.of(lab.urls(node).peer()), learner)
                    .member();
        } catch (IOException | GatewayException e) {
            throw new LabException(LabException.Kind.UNAVAILABLE, client.explain(e), e);
        }
    }

    void remove(RemoteMember member) throws InterruptedException {
        try {
            var _ = changer(RetryLoop.TIMEOUT).remove(member.id());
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

    /** The member at the node's peer URL, if the cluster has one. */
    Optional<RemoteMember> member(NodeSpec node) {
        var url = lab.urls(node).peer();
        return client.members().orThrow().stream()
                .filter(it -> it.peerUrls().contains(url))
                .findFirst();
    }

    /** The initial-cluster value for this joining node, including itself. */
    String initialCluster(NodeSpec node) {
        var own = lab.urls(node).peer();
        var entries = new ArrayList<String>();
        for (var member : client.members().orThrow()) {
            if (!member.peerUrls().contains(own)) {
                entries.add(member.entry(""));
            }
        }
        entries.add(node.name() + "=" + own);
        return String.join(",", entries);
    }
}
