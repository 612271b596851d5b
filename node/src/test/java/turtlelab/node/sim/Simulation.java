package turtlelab.node.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import turtlelab.node.sim.SimulationPlan.ResidualFault;
import turtlelab.node.sim.check.ClusterModel;
import turtlelab.node.sim.check.FaultCoverage;
import turtlelab.node.sim.check.InvariantViolation;
import turtlelab.node.sim.check.InvariantViolation.Invariant;
import turtlelab.node.sim.check.SimulationTrace;
import turtlelab.node.sim.check.SimulationWorld;
import turtlelab.node.sim.check.VirtualScheduler;

/**
 * One seed's run: a safety phase with arbitrary faults, then a liveness phase in which a healed
 * quorum must recover within a bounded time.
 */
final class Simulation {
    private static final long MILLI = VirtualScheduler.MILLI;
    private static final long STEP = 20 * MILLI;
    private static final long RECOVERY_TIMEOUT = 15_000 * MILLI;
    private static final long WATCHED = 3_000 * MILLI;

    private final SimulationPlan plan;
    private final SimulationWorld world;
    private final SimulatedCluster cluster;
    private final SimulatedFaults faults;
    private final SimulatedOperator operator;

    Simulation(SimulationPlan plan, NodeStack stack, NodeBugs bugs, SplittableRandom random, boolean inWords) {
        this.plan = plan;
        var scheduler = new VirtualScheduler();
        var faultCoverage = new FaultCoverage();
        var clusterModel = new ClusterModel(faultCoverage);
        this.world =
                new SimulationWorld(scheduler, new SimulationTrace(scheduler, inWords), faultCoverage, clusterModel);
        this.cluster = new SimulatedCluster(world, random.split(), stack, bugs);
        this.faults = new SimulatedFaults(cluster, world, random.split(), plan);
        this.operator = new SimulatedOperator(cluster, world, random.split(), plan.operatorEvery());
    }

    /**
     * @throws InvariantViolation if an invariant is violated
     */
    void run() {
        cluster.bootstrap(plan.voters());
        cluster.clients().start();
        faults.start();
        if (plan.operatorEvery() > 0) {
            operator.start();
        }
        world.scheduler().runUntil(plan.safety());
        heal();
        injectResidualFault();
    }

    /** A human-readable status of each node. */
    List<String> describe() {
        return cluster.nodes().stream().map(SimulatedNode::describe).toList();
    }

    SimulationWorld world() {
        return world;
    }

    private void heal() {
        world.trace().event("from here on everything is healed");
        faults.healAll();
        operator.stop();
        await("the operator's errand to be done", operator::idle);
        cluster.clients().stop();
        awaitService(members());
    }

    private void injectResidualFault() {
        var healthy = members();
        var leader = cluster.leaderOr(healthy.getFirst());
        var others = new ArrayList<>(healthy);
        var injectResidualFault = voters() < 3 ? ResidualFault.ALL_HEALED : plan.residualFault();
        switch (injectResidualFault) {
            case ALL_HEALED -> {}
            case DEAF_LEADER -> {
                others.remove(leader);
                others.forEach(from -> cluster.network().cut(from.number(), leader.number()));
            }
            case BRIDGE -> {
                var odd = others.getFirst() == leader ? others.getLast() : others.getFirst();
                others.remove(odd);
                cluster.network().cut(odd.number(), leader.number());
                cluster.network().cut(leader.number(), odd.number());
            }
        }
        if (injectResidualFault != ResidualFault.DEAF_LEADER) {
            checkLeaderStays();
        }
        awaitService(others);
        checkLeaderStays();
    }

    private int voters() {
        return world.model().membership().voters().size();
    }

    /** The current members that still have their disks. */
    private List<SimulatedNode> members() {
        var membership = world.model().membership();
        return cluster.nodes().stream()
                .filter(node -> membership.contains(node.id()) && !node.lost())
                .toList();
    }

    /** Each of these nodes must serve a write and a read, and catch up. */
    private void awaitService(List<SimulatedNode> nodes) {
        for (var node : nodes) {
            new Probe(node).await();
        }
        var newest = cluster.clients().newest();
        for (var node : nodes) {
            await("n%d to apply %d".formatted(node.number(), newest), () -> node.applied() >= newest);
        }
    }

    private void checkLeaderStays() {
        var before = world.model().leadersSoFar();
        world.scheduler().runUntil(world.scheduler().nanos() + WATCHED);
        if (world.model().leadersSoFar() > before) {
            throw new InvariantViolation(
                    Invariant.STABLE_LEADER, "another leader though the old one is heard by a quorum");
        }
    }

    private void await(String what, BooleanSupplier done) {
        var deadline = world.scheduler().nanos() + RECOVERY_TIMEOUT;
        while (!done.getAsBoolean()) {
            if (world.scheduler().nanos() > deadline) {
                throw new InvariantViolation(Invariant.LIVENESS, "waited in vain for " + what);
            }
            world.scheduler().runUntil(world.scheduler().nanos() + STEP);
        }
    }

    /** A client that retries until it gets a response. */
    private final class Probe {
        private final SimulatedNode node;
        private final long floor = cluster.clients().responses();
        private boolean asking;
        private int steps;

        Probe(SimulatedNode node) {
            this.node = node;
        }

        void await() {
            Simulation.this.await("a write at n%d".formatted(node.number()), this::written);
            Simulation.this.await("a read at n%d".formatted(node.number()), this::read);
        }

        private boolean written() {
            if (maySend() && !answered(1)) {
                asking = true;
                cluster.clients().write(node, () -> asking = false);
            }
            return answered(1);
        }

        private boolean read() {
            if (maySend() && !answered(2)) {
                asking = true;
                cluster.clients().read(node, () -> asking = false);
            }
            return answered(2);
        }

        private boolean maySend() {
            return !asking && ++steps % 10 == 0;
        }

        private boolean answered(int times) {
            return cluster.clients().responses() - floor >= times;
        }
    }
}
