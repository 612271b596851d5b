package turtlelab.labctl.fault;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.InParallel;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.client.NodeResult;
import turtlelab.labctl.lab.LiveLab;

/** A fault that makes the leader hand over to the voter with the next member ID. */
record LeaderTransfer(LiveLab lab) {

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private record Voter(NodeSpec node, NodeStatus status) {}

    /** Returns once another member leads. */
    void inject() throws InterruptedException {
        var deadline = Deadline.in(lab.driver().requestTimeout().multipliedBy(5), lab.time());
        var voters = voters();
        var first = leader(voters).map(Voter::node);
        var problem = "there is no leader";
        do {
            var leader = leader(voters);
            if (leader.isPresent()
                    && first.isPresent()
                    && !first.get().equals(leader.get().node())) {
                return;
            }
            if (leader.isPresent()) {
                first = leader.map(Voter::node);
                problem = transfer(leader.get(), voters);
            }
            lab.time().pause(RETRY_INTERVAL);
            voters = voters();
        } while (!deadline.isOver());
        throw new LabException(
                LabException.Kind.UNHEALTHY,
                "leadership was not transferred (%s): see `labctl status`".formatted(problem));
    }

    /** Returns what to report if the leader stays. */
    private String transfer(Voter leader, List<Voter> voters) {
        if (voters.size() == 1) {
            return "no other voter responds";
        }
        var next = voters.get((voters.indexOf(leader) + 1) % voters.size());
        var result =
                lab.client(leader.node())
                        .update(it -> it.transferLeadership(next.status().memberId()));
        return result instanceof NodeResult.Failure<Boolean>(var why) ? why : "it came back";
    }

    private List<Voter> voters() throws InterruptedException {
        return InParallel.map(
                        lab.lab().nodes(),
                        node ->
                                lab.client(node)
                                        .status()
                                        .toOptional()
                                        .map(it -> new Voter(node, it)))
                .stream()
                .flatMap(Optional::stream)
                .filter(it -> !it.status().isLearner())
                .sorted(Comparator.comparingLong(it -> it.status().memberId()))
                .toList();
    }

    private static Optional<Voter> leader(List<Voter> voters) {
        return voters.stream()
                .filter(it -> it.status().isLeader())
                .max(Comparator.comparingLong(it -> it.status().term()));
    }
}
