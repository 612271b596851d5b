package turtlelab.labctl.fault.outage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.InParallel;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.RangeQuery;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.client.NodeResult;
import turtlelab.labctl.lab.LiveLab;

/** labctl's own requests during an outage. They are repeated through an election, and stay with a node that answers. */
final class OutageCluster {
    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

    private final LiveLab lab;
    private final List<NodeSpec> nodes;

    OutageCluster(LiveLab lab) {
        this.lab = lab;
        this.nodes = new ArrayList<>(lab.spec().nodes());
    }

    /** Sends nothing more to this node. */
    void avoid(NodeSpec node) {
        nodes.remove(node);
    }

    /** Sends a request that is safe to repeat. */
    <T> T call(NodeClient.Request<T> request) throws InterruptedException {
        var deadline = Deadline.in(TestTimeouts.of(lab.driver().requestTimeout().multipliedBy(15)), lab.time());
        while (true) {
            var result = lab.client(nodes.getFirst()).call(request);
            if (!(result instanceof NodeResult.Failure<T>(var why))) {
                return result.toOptional().orElseThrow();
            }
            if (deadline.isOver()) {
                throw LabException.unhealthy("the outage needs a cluster that serves labctl's requests: " + why);
            }
            Collections.rotate(nodes, -1);
            lab.time().pause(RETRY_PAUSE);
        }
    }

    void update(NodeClient.Update request) throws InterruptedException {
        call(it -> {
            request.send(it);
            return true;
        });
    }

    long revision() throws InterruptedException {
        return call(it -> it.keys().read(RangeQuery.of("\0").countOnly())).revision();
    }

    /** A client of the node that answered last. */
    NodeClient current() {
        return lab.client(nodes.getFirst());
    }

    /** Makes each node that can serve a linearizable read catch up, since the client may go on at any of them. */
    void awaitApplied() throws InterruptedException {
        var _ = InParallel.map(nodes, (NodeSpec it) -> lab.client(it).health());
    }
}
