package turtlelab.node.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import turtlelab.node.sim.SimulatedNetwork.LinkQuality;
import turtlelab.node.sim.check.FaultCoverage.Fact;
import turtlelab.node.sim.check.SimulationWorld;
import turtlelab.node.sim.check.VirtualScheduler;

/** A random fault injector. It does anything except destroy data that a quorum has persisted. */
final class SimulatedFaults {
    private static final long MAX_BUSY = 500 * VirtualScheduler.MILLI;

    private final SimulatedCluster cluster;
    private final SimulationWorld world;
    private final SplittableRandom random;
    private final SimulationPlan plan;
    private boolean raging = true;

    SimulatedFaults(SimulatedCluster cluster, SimulationWorld world, SplittableRandom random, SimulationPlan plan) {
        this.cluster = cluster;
        this.world = world;
        this.random = random;
        this.plan = plan;
    }

    void start() {
        changeLinkQuality();
        next();
    }

    /** Heals every healable fault at once. */
    void healAll() {
        raging = false;
        cluster.network().heal();
        cluster.network().setQuality(LinkQuality.HEALTHY);
        for (var node : cluster.nodes()) {
            node.setDiskSlowness(1);
            node.setStateSlowness(1);
            node.resume();
            node.startIfDown();
        }
    }

    private void next() {
        var pause = random.nextLong(2 * plan.faultEvery()) + 1;
        world.scheduler().after(pause, () -> {
            if (raging) {
                inject();
                next();
            }
        });
    }

    private void inject() {
        if (plan.targetsLeader() && random.nextInt(5) > 0) {
            injectAtLeader();
            return;
        }
        switch (random.nextInt(23)) {
            case 0 -> crash(any());
            case 1, 2 -> any().losePowerInNextWrite();
            case 3 -> cluster.nodes().forEach(this::crash);
            case 4, 5 -> pause(any());
            case 6, 7, 8 -> partition();
            case 9 -> cutOneWay();
            case 10 -> clog();
            case 11 -> changeLinkQuality();
            case 12 -> slowDisk(any());
            case 13 -> any().failNextSync();
            case 14 -> cluster.transfer(random);
            case 15 -> slowState(any());
            case 16 -> cluster.nodes().forEach(this::slowState);
            case 17 -> {
                var leader = cluster.leaderOr(any());
                leader.onForwardedWrite(() -> restartQuickly(leader));
            }
            case 18 -> stop(any());
            case 19, 20 -> any().injectFileFault();
            case 21 -> crashBusyDisk(cluster.leaderOr(any()));
            default -> crash(cluster.leaderOr(any()));
        }
    }

    private void injectAtLeader() {
        var leader = cluster.leaderOr(any());
        switch (random.nextInt(4)) {
            case 0 -> crash(leader);
            case 1 -> crashBusyDisk(leader);
            default -> {
                cluster.network().heal();
                isolate(leader, cluster.nodes());
                healLater();
            }
        }
    }

    private SimulatedNode any() {
        var nodes = cluster.nodes();
        return nodes.get(random.nextInt(nodes.size()));
    }

    private void crash(SimulatedNode node) {
        if (!node.up()) {
            return;
        }
        node.crash(random.nextInt(4) > 0, random);
        world.scheduler().after(soon(plan.longestDown()), node::startIfDown);
    }

    /** Crashes a node whose entries have reached other disks but not its own. */
    private void crashBusyDisk(SimulatedNode node) {
        slowDisk(node);
        world.scheduler().after(soon(MAX_BUSY), () -> crash(node));
    }

    /** Restarts a node before its clients and peers notice. */
    private void restartQuickly(SimulatedNode node) {
        if (node.up()) {
            node.crash(random.nextBoolean(), random);
            world.coverage().count(Fact.QUICK_RESTARTS);
            world.scheduler().after(random.nextLong(3 * VirtualScheduler.MILLI) + 1, node::startIfDown);
        }
    }

    private void stop(SimulatedNode node) {
        if (node.up()) {
            node.stop(random.nextInt(4) > 0);
            world.scheduler().after(soon(plan.longestDown()), node::startIfDown);
        }
    }

    private void pause(SimulatedNode node) {
        node.pause();
        world.coverage().count(Fact.PAUSES);
        world.scheduler().after(soon(plan.longestPause()), node::resume);
    }

    private void partition() {
        cluster.network().heal();
        world.coverage().count(Fact.PARTITIONS);
        var nodes = new ArrayList<>(cluster.nodes());
        switch (random.nextInt(4)) {
            case 0 -> isolate(cluster.leaderOr(any()), nodes);
            case 1 -> isolate(any(), nodes);
            case 2 -> halves(nodes, random.nextBoolean());
            default -> ring(nodes);
        }
        healLater();
    }

    private void isolate(SimulatedNode one, List<SimulatedNode> nodes) {
        for (var other : nodes) {
            cutBoth(one, other);
        }
    }

    /** Two random halves; with a bridge, one node still reaches both. */
    private void halves(List<SimulatedNode> nodes, boolean bridge) {
        var left = new boolean[nodes.size()];
        for (int i = 0; i < left.length; i++) {
            left[i] = random.nextBoolean();
        }
        var between = bridge ? random.nextInt(left.length) : -1;
        for (int i = 0; i < left.length; i++) {
            for (int j = 0; j < i; j++) {
                if (left[i] != left[j] && i != between && j != between) {
                    cutBoth(nodes.get(i), nodes.get(j));
                }
            }
        }
    }

    /** Each node reaches only its neighbours. */
    private void ring(List<SimulatedNode> nodes) {
        var count = nodes.size();
        for (int i = 0; i < count; i++) {
            for (int j = 0; j < i; j++) {
                if (i - j > 1 && i - j < count - 1) {
                    cutBoth(nodes.get(i), nodes.get(j));
                }
            }
        }
    }

    private void cutBoth(SimulatedNode one, SimulatedNode other) {
        if (one != other) {
            cluster.network().cut(one.number(), other.number());
            cluster.network().cut(other.number(), one.number());
        }
    }

    /** A node cannot receive from, or send to, one or all of the others. */
    private void cutOneWay() {
        var node = random.nextBoolean() ? any() : cluster.leaderOr(any());
        var deaf = random.nextBoolean();
        var all = random.nextBoolean();
        for (var other : cluster.nodes()) {
            if (other != node && (all || random.nextInt(3) == 0)) {
                var from = deaf ? other : node;
                var to = deaf ? node : other;
                cluster.network().cut(from.number(), to.number());
                world.coverage().count(Fact.ONE_WAY_CUTS);
            }
        }
        healLater();
    }

    private void healLater() {
        world.scheduler().after(soon(plan.longestPartition()), () -> {
            if (raging) {
                cluster.network().heal();
            }
        });
    }

    private void clog() {
        var node = any();
        for (var other : cluster.nodes()) {
            if (random.nextBoolean()) {
                var nanos = soon(plan.longestPartition());
                cluster.network().clog(node.number(), other.number(), nanos);
            }
        }
    }

    private void changeLinkQuality() {
        var loss = random.nextBoolean() ? 0 : random.nextInt(31);
        var doubled = random.nextBoolean() ? 0 : random.nextInt(51);
        var slowness = random.nextInt(4) == 0 ? 1 + random.nextInt(4) : 1;
        cluster.network().setQuality(new LinkQuality(loss, doubled, slowness, 4000));
    }

    private void slowDisk(SimulatedNode node) {
        node.setDiskSlowness(random.nextInt(1, 200));
        world.coverage().count(Fact.SLOW_DISKS);
        world.scheduler().after(soon(plan.longestPause()), () -> node.setDiskSlowness(1));
    }

    /** Delays the apply of committed entries. */
    private void slowState(SimulatedNode node) {
        node.setStateSlowness(random.nextInt(1, 500));
        world.coverage().count(Fact.SLOW_STATES);
        world.scheduler().after(soon(plan.longestPause()), () -> node.setStateSlowness(cluster.stateSlowness()));
    }

    private long soon(long longest) {
        return random.nextLong(longest) / (random.nextInt(4) + 1) + 1;
    }
}
