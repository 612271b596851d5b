package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.EndpointOwner;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.LabMembership;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A check of whether the started nodes can elect a leader. It counts the cluster's members, not the
 * lab's nodes: after {@code --force-new-cluster} there is only one.
 */
record QuorumCheck(LiveLab lab, ProgressReporter progress) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration REPLAY_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /**
     * Gets the membership from the first running node that responds, and reports a missing quorum.
     *
     * @param launched the nodes just started, which may die immediately
     * @return whether to wait, either for a leader or for the diagnosis of a dead node
     */
    boolean isWorthWaiting(List<NodeSpec> launched, List<NodeSpec> running) throws InterruptedException {
        if (running.size() == lab.spec().nodes().size()) {
            return true;
        }
        var shortage = membership(launched, running)
                .map(it -> it.quorumShortfall(running))
                .orElseGet(() -> byNodes(running));
        if (shortage.isEmpty() || anyDied(launched)) {
            return true;
        }
        progress.note(shortage.get() + ": start more for a leader to be elected");
        return false;
    }

    private Optional<String> byNodes(List<NodeSpec> running) {
        return LabMembership.quorumShortfall(running.size(), lab.spec().nodes().size());
    }

    private Optional<LabMembership> membership(List<NodeSpec> launched, List<NodeSpec> running)
            throws InterruptedException {
        var known = new AtomicReference<Optional<LabMembership>>(Optional.empty());
        Deadline.in(TIMEOUT, lab.time()).await(POLL_INTERVAL, () -> {
            known.set(firstResponse(running));
            return known.get().isPresent() || anyDied(launched);
        });
        return known.get().isPresent() ? Optional.of(awaitReplay(known.get().get())) : Optional.empty();
    }

    /** A restarted etcd lists its members one by one as it replays its log, so a short list may still grow. */
    private LabMembership awaitReplay(LabMembership first) throws InterruptedException {
        var deadline = Deadline.in(REPLAY_TIMEOUT, lab.time());
        var list = first;
        while (!lab.spec().nodes().stream().allMatch(list::has) && !deadline.isOver()) {
            lab.time().pause(POLL_INTERVAL);
            list = LabMembership.fetch(lab, list.source()).orElse(list);
        }
        return list;
    }

    private Optional<LabMembership> firstResponse(List<NodeSpec> running) {
        return running.stream()
                .flatMap(node -> LabMembership.fetch(lab, node).stream())
                .findFirst();
    }

    private boolean anyDied(List<NodeSpec> launched) {
        return launched.stream()
                .anyMatch(node -> EndpointOwner.of(lab, node).process().isEmpty());
    }
}
