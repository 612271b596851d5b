package turtlelab.labctl.fault.action;

import java.time.Duration;
import turtlelab.common.base.Deadline;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.client.NodeResult;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeReport;

/** A fault that makes the leader hand over to the voter with the next member ID. */
record LeaderTransfer(LiveLab lab) {

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    /** Returns once another member leads. */
    void inject() throws InterruptedException {
        var deadline = Deadline.in(lab.driver().requestTimeout().multipliedBy(5), lab.time());
        var probe = new ClusterProbe(lab);
        var status = probe.probeRoles();
        var first = status.leader().map(NodeReport::node);
        var problem = "there is no leader";
        do {
            var leader = status.leader();
            if (leader.isPresent()
                    && first.isPresent()
                    && !first.get().equals(leader.get().node())) {
                return;
            }
            if (leader.isPresent()) {
                first = leader.map(NodeReport::node);
                problem = transfer(leader.get(), status);
            }
            lab.time().pause(RETRY_INTERVAL);
            status = probe.probeRoles();
        } while (!deadline.isOver());
        throw LabException.unhealthy("leadership was not transferred (%s): see `labctl status`".formatted(problem));
    }

    /** Returns what to report if the leader stays. */
    private String transfer(NodeReport leader, LabStatus status) {
        var voters = status.reports().stream()
                .flatMap(it -> it.status().stream())
                .filter(it -> !it.isLearner())
                .map(NodeStatus::memberId)
                .sorted()
                .toList();
        if (voters.size() == 1) {
            return "no other voter responds";
        }
        long next = voters.get((voters.indexOf(leader.status().orElseThrow().memberId()) + 1) % voters.size());
        var result = lab.client(leader.node()).update(it -> it.transferLeadership(next));
        return result instanceof NodeResult.Failure<Boolean>(var why) ? why : "it came back";
    }
}
