package turtlelab.common.membership.auto.sim;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import turtlelab.common.membership.auto.AutoClusterKeys;
import turtlelab.common.membership.auto.MemberChooser;
import turtlelab.common.membership.auto.ReconcilePolicy;

/**
 * One simulation run: minutes of faults, then a recovery phase in which the cluster must converge.
 */
record AutoClusterRun(List<String> trace, Set<String> killed) {
    private static final long FAULT_PHASE = 60_000;

    /** The longest penalty, and some minutes to act. */
    private static final long RECOVERY_PHASE = 15 * 60_000;

    private static final long CHECK_INTERVAL = 5_000;

    static AutoClusterRun of(long seed, ReconcilerMutation mutation) {
        var autoCluster = new SimAutoCluster(seed, 3 + (int) (seed % 5));
        var size = autoCluster.random.nextInt(1, autoCluster.hosts.size() + 1);
        var choosers = MemberChooser.values();
        var policy = new ReconcilePolicy(
                choosers[Math.floorMod(seed, choosers.length)],
                1,
                Duration.ofSeconds(1),
                Duration.ofSeconds(3),
                Duration.ofSeconds(10),
                Duration.ofSeconds(10));
        autoCluster.bootstrap(size);
        for (var host : autoCluster.hosts) {
            host.up = true;
            var _ = new SimAgent(autoCluster, host);
            var _ = new SimReconciler(autoCluster, host, policy, mutation);
        }
        var clusterNemesis = new AutoClusterNemesis(autoCluster);
        try {
            autoCluster.run(FAULT_PHASE);
            clusterNemesis.end(size);
            for (long rest = RECOVERY_PHASE; rest > 0 && !hasConverged(autoCluster, size); rest -= CHECK_INTERVAL) {
                autoCluster.run(CHECK_INTERVAL);
            }
            verify(autoCluster, size);
        } catch (SimInvariantException e) {
            throw new SimInvariantException(
                    "seed %d, %s: %s%n%s".formatted(seed, mutation, e.getMessage(), last(autoCluster.trace)));
        }
        return new AutoClusterRun(autoCluster.trace, clusterNemesis.killed());
    }

    private static boolean hasConverged(SimAutoCluster autoCluster, int size) {
        try {
            verify(autoCluster, size);
            return autoCluster.phase.equals("settled");
        } catch (SimInvariantException _) {
            return false;
        }
    }

    private static void verify(SimAutoCluster autoCluster, int size) {
        var voters = autoCluster.voters();
        if (voters.count() != size || voters.voting() != size || autoCluster.members.size() != size) {
            throw new SimInvariantException("%d members wanted, but %s".formatted(size, voters));
        }
        var members =
                autoCluster.members.values().stream().map(it -> it.host().name).collect(Collectors.toSet());
        if (!autoCluster.keys.state().nominated().keySet().equals(members)) {
            throw new SimInvariantException("nominated are others than the members " + members);
        }
        if (!autoCluster.keys.get(AutoClusterKeys.SIZE).equals("" + size)) {
            throw new SimInvariantException("the size was not taken");
        }
    }

    private static String last(List<String> trace) {
        return String.join("\n", trace.subList(Math.max(0, trace.size() - 25), trace.size()));
    }
}
