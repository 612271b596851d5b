package turtlelab.node.sim.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.lease.Lessor;
import turtlelab.node.lease.SimulatedLessors;
import turtlelab.node.replica.LocalReplica;
import turtlelab.node.sim.NodeBugs;
import turtlelab.node.sim.SimulatedCluster;
import turtlelab.node.sim.SimulatedNode;
import turtlelab.node.sim.check.ClusterModel;
import turtlelab.node.sim.check.FaultCoverage;
import turtlelab.node.sim.check.SimulationTrace;
import turtlelab.node.sim.check.SimulationWorld;
import turtlelab.node.sim.check.VirtualScheduler;

/** A simulated cluster of full members with slow links or disks, in which nothing is lost. */
final class SlowCluster {
    private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(200);
    private static final int MAX_WAIT_MILLIS = 15_000;

    private final VirtualScheduler scheduler = new VirtualScheduler();
    private final SimulatedLessors lessors = new SimulatedLessors(scheduler);
    private final List<LocalReplica> replicas = new ArrayList<>();
    private final SplittableRandom random;
    private final SimulatedCluster cluster;

    SlowCluster(long seed) {
        this(seed, _ -> {});
    }

    SlowCluster(long seed, Consumer<SimulatedCluster> setUp) {
        random = new SplittableRandom(seed);
        var faultCoverage = new FaultCoverage();
        var world = new SimulationWorld(
                scheduler, new SimulationTrace(scheduler, false), faultCoverage, new ClusterModel(faultCoverage));
        cluster = new SimulatedCluster(world, random.split(), new FullMemberStack(seed), NodeBugs.NONE);
        cluster.setLinkDelay(Duration.ofMillis(1));
        setUp.accept(cluster);
        cluster.bootstrap(random.nextBoolean() ? 3 : 5);
        for (var node : cluster.running()) {
            node.setStateSlowness(1);
            node.withBackend(instance -> replicas.add(((MemberRun) instance).replica()));
        }
        replicas.forEach(replica -> lessors.add(replica, ELECTION_TIMEOUT));
        replicas.forEach(
                replica -> assertThat(await(replica.readIndex()).confirmed()).isTrue());
    }

    /**
     * Draws a link delay and reaches it in steps, so that no gap in heartbeats causes an election.
     */
    void slowLinks(int maxMillis) {
        int target = random.nextInt(maxMillis / 2, maxMillis);
        for (int millis = 1; millis <= target; millis++) {
            cluster.setLinkDelay(Duration.ofMillis(millis));
            lessors.setLinkDelay(Duration.ofMillis(millis));
            advance(10);
        }
    }

    /** Draws the longest sync for each member. */
    void slowDisks(int maxMillis) {
        cluster.running().forEach(node -> node.setDiskSlowness(random.nextInt(1, maxMillis / 2)));
    }

    void stallDisk(LocalReplica replica) {
        nodeOf(replica).setDiskSlowness(Integer.MAX_VALUE);
    }

    void slowDisk(LocalReplica replica, int maxMillis) {
        nodeOf(replica).setDiskSlowness(maxMillis / 2);
    }

    void isolate(LocalReplica replica) {
        cluster.isolate(nodeOf(replica).number());
    }

    /** Draws a jitter of up to a fifth of the election timeout. */
    void reconnect(LocalReplica replica, int bytesPerSecond) {
        cluster.reconnect(nodeOf(replica).number(), bytesPerSecond, Duration.ofMillis(random.nextInt(40)));
    }

    /** Runs an action at this interval for the rest of the run. */
    void repeat(int millis, Runnable action) {
        action.run();
        scheduler.after(millis * VirtualScheduler.MILLI, () -> repeat(millis, action));
    }

    private SimulatedNode nodeOf(LocalReplica replica) {
        return cluster.running().get(replicas.indexOf(replica));
    }

    LocalReplica anyMember() {
        return replicas.get(random.nextInt(replicas.size()));
    }

    LocalReplica anyFollower() {
        var followers = new ArrayList<>(replicas);
        followers.remove(leader());
        return followers.get(random.nextInt(followers.size()));
    }

    LocalReplica leader() {
        return replicas.stream()
                .filter(it -> it.status().role() == RaftRole.LEADER)
                .findFirst()
                .orElseThrow();
    }

    Lessor lessor(LocalReplica replica) {
        return lessors.of(replica.self());
    }

    void idle(int maxMillis) {
        advance(random.nextInt(maxMillis));
    }

    <T> T await(CompletableFuture<T> future) {
        for (int waited = 0; waited < MAX_WAIT_MILLIS && !future.isDone(); waited++) {
            advance(1);
        }
        assertThat(future).isDone();
        return future.join();
    }

    void advance(int millis) {
        scheduler.runUntil(scheduler.nanos() + millis * VirtualScheduler.MILLI);
    }
}
