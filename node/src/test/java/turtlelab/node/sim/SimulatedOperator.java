package turtlelab.node.sim;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.sim.check.FaultCoverage.Fact;
import turtlelab.node.sim.check.SimulationWorld;
import turtlelab.node.sim.check.VirtualScheduler;
import turtlelab.node.sim.state.RegisterSnapshot;

/**
 * An operator that changes the membership, one task at a time, and retries each step until it takes
 * effect. Disks are lost only in a task that replaces the member, so a quorum of voters always
 * keeps its data.
 */
final class SimulatedOperator {
    private static final long TIMEOUT = 400 * VirtualScheduler.MILLI;
    private static final long SHORT_TIMEOUT = 20 * VirtualScheduler.MILLI;

    private final SimulatedCluster cluster;
    private final SimulationWorld world;
    private final SplittableRandom random;
    private final long leisure;
    private final Deque<MembershipChange> errand = new ArrayDeque<>();
    private boolean resting;
    private long timeout = TIMEOUT;

    SimulatedOperator(SimulatedCluster cluster, SimulationWorld world, SplittableRandom random, long leisure) {
        this.cluster = cluster;
        this.world = world;
        this.random = random;
        this.leisure = leisure;
    }

    void start() {
        world.scheduler().after(random.nextLong(leisure) + 1, this::work);
    }

    /** Finishes the current task and starts no other. */
    void stop() {
        resting = true;
    }

    boolean idle() {
        return errand.isEmpty();
    }

    private void work() {
        if (errand.isEmpty()) {
            if (resting) {
                return;
            }
            begin();
        }
        while (!errand.isEmpty() && done(errand.peek(), world.model().membership())) {
            errand.remove();
        }
        if (errand.isEmpty()) {
            start();
        } else {
            propose(errand.peek());
            world.scheduler().after(timeout, this::work);
        }
    }

    private void begin() {
        timeout = random.nextInt(3) == 0 ? SHORT_TIMEOUT : TIMEOUT;
        var voters = world.model().membership().voters();
        var victim = voters.isEmpty()
                ? 0
                : (int) voters.get(random.nextInt(voters.size())).value();
        var room = cluster.size() + 1 < SimulatedNetwork.MAX_NODES;
        var learners = world.model().membership().learners();
        if (!learners.isEmpty()) {
            errand.add(new MembershipChange.Promote(learners.getFirst()));
            return;
        }
        switch (random.nextInt(6)) {
            case 0 -> {
                if (room && voters.size() == 1) {
                    var id = newNode();
                    errand.add(new MembershipChange.AddLearner(RegisterSnapshot.id(id), urls(id)));
                } else if (room && voters.size() < 5) {
                    var id = newNode();
                    errand.add(new MembershipChange.AddVoter(RegisterSnapshot.id(id), urls(id)));
                }
            }
            case 1 -> {
                if (voters.size() > 3) {
                    errand.add(new MembershipChange.Remove(RegisterSnapshot.id(victim)));
                }
            }
            case 2 -> {
                if (room && voters.size() < 7) {
                    addViaLearner();
                }
            }
            case 3, 4 -> {
                if (room && voters.size() >= 3) {
                    replace(victim);
                }
            }
            default -> update(victim);
        }
    }

    private void addViaLearner() {
        var id = newNode();
        errand.add(new MembershipChange.AddLearner(RegisterSnapshot.id(id), urls(id)));
        errand.add(new MembershipChange.Promote(RegisterSnapshot.id(id)));
    }

    /**
     * A member loses all or part of its disk and is replaced. Only once all others have applied the
     * last change: until then the previous voters may still be needed, and a removed one has
     * stopped. (As in etcd, changes take effect when applied.)
     */
    private void replace(int victim) {
        if (victim == 0 || !cluster.lastChangeIsKnown() || !cluster.node(victim).loseDisk(random)) {
            return;
        }
        errand.add(new MembershipChange.Remove(RegisterSnapshot.id(victim)));
        addViaLearner();
        world.coverage().count(Fact.WIPED_DISKS_REPLACED);
    }

    private void update(int victim) {
        if (victim != 0) {
            var moved = List.of(RegisterSnapshot.url(victim) + random.nextInt(10));
            errand.add(new MembershipChange.Update(RegisterSnapshot.id(victim), moved));
        }
    }

    private int newNode() {
        var id = cluster.size() + 1;
        cluster.addEmptyNode(id);
        return id;
    }

    private static List<String> urls(int id) {
        return List.of(RegisterSnapshot.url(id));
    }

    private void propose(MembershipChange change) {
        var running = cluster.running();
        if (!running.isEmpty()) {
            var node = running.get(random.nextInt(running.size()));
            world.trace().event("operator asks n%d for %s", node.number(), change);
            node.propose(change, Bytes.EMPTY);
        }
    }

    private static boolean done(MembershipChange change, Membership membership) {
        var id = change.id();
        return switch (change) {
            case MembershipChange.AddVoter _, MembershipChange.AddLearner _ ->
                membership.contains(id) || membership.removed().contains(id);
            case MembershipChange.Promote _ ->
                membership.isVoter(id) || membership.removed().contains(id);
            case MembershipChange.Remove _ -> !membership.contains(id);
            case MembershipChange.Update(var _, var urls) ->
                membership.find(id).map(peer -> peer.peerUrls().equals(urls)).orElse(true);
        };
    }
}
