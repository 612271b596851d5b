package turtlelab.node.sim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.raft.RaftLimits;
import turtlelab.node.sim.check.InvariantViolation;
import turtlelab.node.sim.check.InvariantViolation.Invariant;
import turtlelab.node.sim.check.SimulationWorld;
import turtlelab.node.sim.state.RegisterSnapshot;

/** The nodes, by number from 1, and the network between them. */
public final class SimulatedCluster {
    private final SimulationWorld world;
    private final SplittableRandom random;
    private final NodeBugs bugs;
    private RaftLimits limits;
    private final int stateSlowness;
    private final SimulatedNetwork network;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final Set<Long> refused = new HashSet<>();
    private final Set<Long> written = new HashSet<>();
    private final SimulatedWorkload clients;
    private final NodeStack stack;

    public SimulatedCluster(SimulationWorld world, SplittableRandom random, NodeStack stack, NodeBugs bugs) {
        this.stack = stack;
        this.limits = limits(random);
        this.stateSlowness = random.nextInt(4) == 0 ? random.nextInt(20, 300) : 1;
        this.world = world;
        this.random = random;
        this.bugs = bugs;
        this.network = new SimulatedNetwork(world, random.split(), this::deliver);
        this.clients = stack.clients(this, world, random.split());
    }

    private static RaftLimits limits(SplittableRandom random) {
        var usual = RaftLimits.DEFAULTS.retaining(random.nextInt(3, 60));
        var narrow = random.nextInt(4) == 0;
        return new RaftLimits(
                random.nextBoolean() ? 1 : 400,
                random.nextInt(1, 20),
                usual.inFlightBytes(),
                narrow ? 1_000 : usual.uncommittedBytes(),
                usual.unappliedEntries(),
                usual.retainedEntries(),
                narrow ? 500 : usual.retainedBytes(),
                usual.waitingReads());
    }

    /** Bootstraps the initial voters: each log begins with the same changes. */
    public void bootstrap(int initialMembers) {
        var peers = IntStream.rangeClosed(1, initialMembers)
                .mapToObj(RegisterSnapshot::voter)
                .toList();
        for (int number = 1; number <= initialMembers; number++) {
            var node = newNode(number);
            node.bootstrap(peers);
            node.start();
        }
    }

    /** Adds an empty node that has only its id. */
    void addEmptyNode(int number) {
        newNode(number).start();
    }

    /** Tiny bounds, so that snapshots are needed and entries travel one by one. */
    RaftLimits limits() {
        return limits;
    }

    int chunkBytes() {
        return stack.chunkBytes();
    }

    /** In some clusters every entry is slow to apply, like a large range delete. */
    int stateSlowness() {
        return stateSlowness;
    }

    /** From now on every message takes this long. */
    public void setLinkDelay(Duration delay) {
        network.setFixedDelay(delay.toNanos());
    }

    /** Replaces the drawn limits; before the nodes start. */
    public void setLimits(RaftLimits fixed) {
        limits = fixed;
    }

    public void isolate(int number) {
        for (var other : nodes) {
            network.cut(number, other.number());
            network.cut(other.number(), number);
        }
    }

    /** Heals all links, but gives those of one node this bandwidth and jitter. */
    public void reconnect(int number, int bytesPerSecond, Duration jitter) {
        network.heal();
        network.slowDown(number, bytesPerSecond, jitter.toNanos());
    }

    SimulatedNetwork network() {
        return network;
    }

    SimulatedWorkload clients() {
        return clients;
    }

    List<SimulatedNode> nodes() {
        return nodes;
    }

    SimulatedNode node(int number) {
        return nodes.get(number - 1);
    }

    int size() {
        return nodes.size();
    }

    /** The nodes that are up. */
    public List<SimulatedNode> running() {
        return nodes.stream().filter(SimulatedNode::up).toList();
    }

    /** The leader of the highest term, if there is one. */
    SimulatedNode leaderOr(SimulatedNode other) {
        var addEmptyNode = other;
        long term = -1;
        for (var node : nodes) {
            if (node.up() && node.isLeader() && node.term() > term) {
                addEmptyNode = node;
                term = node.term();
            }
        }
        return addEmptyNode;
    }

    /**
     * Whether every member that still has its disk is up and has persisted the newest membership.
     */
    boolean lastChangeIsKnown() {
        var membership = world.model().membership();
        return nodes.stream()
                .filter(node -> membership.contains(node.id()) && !node.lost())
                .allMatch(node -> node.hasPersisted(membership));
    }

    void transfer(SplittableRandom random) {
        var to = nodes.get(random.nextInt(nodes.size()));
        var leader = leaderOr(to);
        if (leader.up() && leader.isLeader()) {
            world.trace().event("n%d is asked to hand over to n%d", leader.number(), to.number());
            leader.transfer(to.id());
        }
    }

    /** A refused write is in no log and never will be. */
    void refused(long value) {
        refused.add(value);
        if (written.contains(value)) {
            throw new InvariantViolation(Invariant.APPLY_IN_ORDER, "value %d is refused, but written", value);
        }
    }

    void written(SimulatedNode node, long value, long index) {
        if (refused.contains(value)) {
            throw new InvariantViolation(Invariant.APPLY_IN_ORDER, "value %d was refused and is at %d", value, index);
        }
        written.add(value);
        clients.written(node, value, index);
    }

    private SimulatedNode newNode(int number) {
        var node = new SimulatedNode(number, this, world, stack.backend(world, random.split()), random.split(), bugs);
        nodes.add(node);
        return node;
    }

    private void deliver(RaftMessage message) {
        var to = (int) message.to().value();
        if (to <= nodes.size()) {
            node(to).receive(message);
        }
    }
}
