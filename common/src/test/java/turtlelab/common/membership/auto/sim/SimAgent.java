package turtlelab.common.membership.auto.sim;

import java.util.List;
import turtlelab.common.membership.auto.AutoClusterKeys;

/**
 * A simulated host agent. It volunteers under a lease, starts its server when it becomes a member,
 * and stops it and sets its data aside when it is removed.
 */
final class SimAgent {
    private static final long LEASE = 10_000;

    private final SimAutoCluster autoCluster;
    private final SimHost host;

    SimAgent(SimAutoCluster autoCluster, SimHost host) {
        this.autoCluster = autoCluster;
        this.host = host;
        autoCluster.every(200, 900, this::poll);
    }

    private void poll() {
        if (!host.up) {
            return;
        }
        resume();
        if (!autoCluster.canCommit()) {
            return;
        }
        offer();
        if (host.data != 0 && !autoCluster.members.containsKey(host.data)) {
            autoCluster.log(host.name + " is no member any more");
            host.stopServing(autoCluster.now());
        } else if (host.data == 0 && !host.starting && !host.broken) {
            autoCluster.members.values().stream()
                    .filter(it -> it.host() == host && !it.started())
                    .findFirst()
                    .ifPresent(it -> start(it.id()));
        }
    }

    /** A host that has its data restarts without a new nomination. */
    private void resume() {
        if (host.data != 0 && !host.serving && !host.starting && !host.broken) {
            start(host.data);
        }
    }

    private void start(long id) {
        var incarnation = host.incarnation;
        host.starting = true;
        autoCluster.after(autoCluster.random.nextLong(50, 2_000), () -> started(id, incarnation));
    }

    private void started(long id, int incarnation) {
        if (host.incarnation != incarnation) {
            return;
        }
        host.starting = false;
        var member = autoCluster.members.get(id);
        if (member == null) {
            host.data = 0;
            return;
        }
        host.data = id;
        host.serving = true;
        host.caughtUpAt = autoCluster.now() + autoCluster.random.nextLong(20, 3_000);
        autoCluster.members.put(id, member.running());
        autoCluster.log("%s serves as %s".formatted(host.name, member.learner() ? "learner" : "voter"));
    }

    private void offer() {
        var now = autoCluster.now();
        if (autoCluster.keys.has(AutoClusterKeys.REVOKED + host.name)) {
            autoCluster.keys.delete(AutoClusterKeys.VOLUNTEER + host.name);
            return;
        }
        for (var key : List.of(AutoClusterKeys.NAME, AutoClusterKeys.VOLUNTEER)) {
            if (autoCluster.keys.has(key + host.name)) {
                autoCluster.keys.renew(key + host.name, now);
            } else {
                autoCluster.keys.put(key + host.name, host.url(), LEASE, now);
            }
        }
    }
}
