package turtlelab.common.membership.auto.sim;

import java.util.Set;
import java.util.TreeSet;
import turtlelab.common.membership.auto.AutoClusterKeys;
import turtlelab.common.quorum.Voters;

/**
 * A fault injector that never breaks the quorum itself, and never hits two members within the
 * detection time. Any loss of quorum is therefore the reconciler's fault.
 */
final class AutoClusterNemesis {
    private static final long NOTICED = 3 * SimReconciler.DETECTION_DELAY;

    private final SimAutoCluster autoCluster;
    private final Set<String> killed = new TreeSet<>();
    private boolean over;
    private long lastKill;

    AutoClusterNemesis(SimAutoCluster autoCluster) {
        this.autoCluster = autoCluster;
        autoCluster.every(300, 6_000, () -> unlessOver(this::kill));
        autoCluster.planned = this::targetPlan;
        autoCluster.every(2_000, 9_000, () -> unlessOver(this::revive));
        autoCluster.every(4_000, 20_000, () -> unlessOver(this::moveLeader));
        autoCluster.every(8_000, 40_000, () -> unlessOver(this::resize));
        autoCluster.every(10_000, 40_000, () -> unlessOver(this::revokeOrNot));
        autoCluster.every(10_000, 40_000, () -> unlessOver(this::breakOrRepair));
        autoCluster.every(30_000, 90_000, () -> unlessOver(this::pauseOrNot));
    }

    /** Which role was hit in which phase, such as {@code leader while promoting}. */
    Set<String> killed() {
        return killed;
    }

    /** Stops injecting and heals all faults, except for one host that may never serve. */
    void end(int size) {
        over = true;
        var spare = autoCluster.hosts.size() - size;
        for (var host : autoCluster.hosts) {
            host.up = true;
            host.broken = spare > 0 && host.data == 0 && !host.starting;
            spare -= host.broken ? 1 : 0;
            autoCluster.keys.delete(AutoClusterKeys.REVOKED + host.name);
        }
        autoCluster.keys.delete(AutoClusterKeys.PAUSED);
        autoCluster.keys.put(AutoClusterKeys.SIZE_2018, "" + size, Long.MAX_VALUE, autoCluster.now());
        autoCluster.log("chaos is over, size " + size);
    }

    private void unlessOver(Runnable action) {
        if (!over) {
            action.run();
        }
    }

    private SimHost anyHost() {
        return autoCluster.hosts.get(autoCluster.random.nextInt(autoCluster.hosts.size()));
    }

    /** Prefers the leader, since it is the one that acts. */
    private SimHost anyHostOrTheLeader() {
        var leader = autoCluster.leader;
        return leader != null && autoCluster.random.nextInt(4) == 0 ? leader : anyHost();
    }

    /** Times some kills to hit a running plan; most random ones hit an idle period. */
    private void targetPlan() {
        if (autoCluster.random.nextInt(5) == 0) {
            autoCluster.after(autoCluster.random.nextLong(1, 400), () -> unlessOver(this::kill));
        }
    }

    private void kill() {
        var host = anyHostOrTheLeader();
        if (host.up && autoCluster.now() - lastKill >= NOTICED && survivable(host)) {
            killed.add(role(host) + " while " + autoCluster.phase);
            autoCluster.log("kill -9 of %s, %s".formatted(host.name, role(host)));
            host.crash(autoCluster.now());
            lastKill = autoCluster.now();
        }
    }

    private String role(SimHost host) {
        if (host == autoCluster.leader) {
            return "leader";
        }
        return autoCluster.members.values().stream()
                .filter(it -> it.host() == host)
                .findFirst()
                .map(it -> it.learner() ? "newcomer" : "follower")
                .orElse("volunteer");
    }

    /** Whether the quorum survives, even after one change made before the failure is detected. */
    private boolean survivable(SimHost host) {
        var now = autoCluster.voters();
        var member = autoCluster.members.values().stream()
                .filter(it -> it.host() == host)
                .findFirst();
        var votes = member.filter(it -> !it.learner() && it.alive()).isPresent();
        var healthy = now.voting() - (votes ? 1 : 0);
        if (member.isEmpty()) {
            return true;
        }
        if (member.get().learner()) {
            return !member.get().alive() || healthy >= Voters.quorum(now.count() + 1);
        }
        var loses = wantsToLose();
        return healthy >= Voters.quorum(now.count()) && (!loses || healthy - 1 >= Voters.quorum(now.count() - 1));
    }

    private boolean wantsToLose() {
        var clusterState = autoCluster.keys.state();
        var leaving = autoCluster.members.values().stream()
                .map(it -> it.host().name)
                .anyMatch(it -> !autoCluster.keys.has(AutoClusterKeys.VOLUNTEER + it)
                        || autoCluster.keys.has(AutoClusterKeys.REVOKED + it));
        return leaving || autoCluster.voters().count() > clusterState.size().wanted();
    }

    private void revive() {
        var host = anyHost();
        if (!host.up) {
            host.up = true;
            autoCluster.log(host.name + " is back");
        }
    }

    /** The old leader is not notified and continues with its plan. */
    private void moveLeader() {
        var others = autoCluster.members.values().stream()
                .filter(it -> !it.learner() && it.alive() && it.host() != autoCluster.leader)
                .toList();
        if (autoCluster.canCommit() && !others.isEmpty()) {
            autoCluster.elect(
                    others.get(autoCluster.random.nextInt(others.size())).host());
        }
    }

    private void resize() {
        var nonsense = new String[] {"0", "-1", "65539", "many", ""};
        var kind = autoCluster.random.nextInt(4);
        var text = kind == 0
                ? nonsense[autoCluster.random.nextInt(nonsense.length)]
                : "" + autoCluster.random.nextInt(1, autoCluster.hosts.size() + 1);
        var key = kind % 2 == 0 ? AutoClusterKeys.SIZE_2016 : AutoClusterKeys.SIZE_2018;
        if (autoCluster.canCommit()) {
            autoCluster.keys.put(key, text, Long.MAX_VALUE, autoCluster.now());
            autoCluster.log("size \"%s\"".formatted(text));
        }
    }

    private void revokeOrNot() {
        var key = AutoClusterKeys.REVOKED + anyHostOrTheLeader().name;
        if (autoCluster.keys.has(key)) {
            autoCluster.keys.delete(key);
        } else if (autoCluster.canCommit()) {
            autoCluster.keys.put(key, "", Long.MAX_VALUE, autoCluster.now());
        }
    }

    private void breakOrRepair() {
        var host = anyHost();
        host.broken = !host.broken && !host.serving;
    }

    private void pauseOrNot() {
        if (autoCluster.keys.has(AutoClusterKeys.PAUSED)) {
            autoCluster.keys.delete(AutoClusterKeys.PAUSED);
        } else {
            autoCluster.keys.put(AutoClusterKeys.PAUSED, "chaos", Long.MAX_VALUE, autoCluster.now());
        }
    }
}
