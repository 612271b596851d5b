package turtlelab.ctl.setting;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Streams;
import turtlelab.join.tls.TlsFiles;

/**
 * The context in which a command runs.
 * @param environment where {@code ETCDCTL_*} settings are looked up
 * @param guard consulted before a member is added
 * @param snapshots the tool for snapshot files
 * @param certificates used if flags and variables name none
 * @param patience the command timeout if they set none; empty for the default
 * @param route maps an advertised URL to the one to dial; they differ behind NAT
 */
public record Setting(
        Streams streams,
        Map<String, String> environment,
        Clock time,
        AddGuard guard,
        Snapshots snapshots,
        TlsFiles certificates,
        Optional<Duration> patience,
        UnaryOperator<String> route) {

    /**
 * Uses the default timeouts.
 */
    public Setting(
            Streams streams,
            Map<String, String> environment,
            Clock time,
            AddGuard guard,
            Snapshots snapshots,
            TlsFiles certificates) {
        this(
                streams,
                environment,
                time,
                guard,
                snapshots,
                certificates,
                Optional.empty(),
                UnaryOperator.identity());
    }

    /**
 * A plain etcdctl context, with no guard and no snapshot tool.
 */
    public Setting(Streams streams, Map<String, String> environment, Clock time) {
        this(streams, environment, time, AddGuard.NONE, Snapshots.NONE, TlsFiles.NONE);
    }

    /** The same on other streams. */
    public Setting on(Streams others) {
        return new Setting(
                others, environment, time, guard, snapshots, certificates, patience, route);
    }

    /** The same under a guard, which is asked before a member is added. */
    public Setting guardedBy(AddGuard other) {
        return new Setting(
                streams, environment, time, other, snapshots, certificates, patience, route);
    }

    public Setting with(TlsFiles others) {
        return new Setting(streams, environment, time, guard, snapshots, others, patience, route);
    }

    /**
 * Returns a copy with another default timeout.
 */
    public Setting waiting(Duration longest) {
        return new Setting(
                streams,
                environment,
                time,
                guard,
                snapshots,
                certificates,
                Optional.of(longest),
                route);
    }

    /** The same for members that are not reachable at their advertised URLs. */
    public Setting routedBy(UnaryOperator<String> other) {
        return new Setting(
                streams, environment, time, guard, snapshots, certificates, patience, other);
    }
}
