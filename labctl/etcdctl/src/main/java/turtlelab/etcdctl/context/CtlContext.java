package turtlelab.etcdctl.context;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import turtlelab.common.base.Clock;
import turtlelab.common.base.StdStreams;
import turtlelab.common.tls.TlsFiles;

/**
 * The context in which a command runs.
 *
 * @param environment where {@code ETCDCTL_*} settings are looked up
 * @param guard consulted before a member is added
 * @param snapshotRunner the tool for snapshot files
 * @param certificates used if flags and variables name none
 * @param timeout the command timeout if they set none; empty for the default
 * @param route maps an advertised URL to the one to dial; they differ behind NAT
 */
public record CtlContext(
        StdStreams streams,
        Map<String, String> environment,
        Clock time,
        MemberAddGuard guard,
        SnapshotRunner snapshotRunner,
        TlsFiles certificates,
        Optional<Duration> timeout,
        UnaryOperator<String> route) {

    /** Uses the default timeouts. */
    public CtlContext(
            StdStreams streams,
            Map<String, String> environment,
            Clock time,
            MemberAddGuard guard,
            SnapshotRunner snapshotRunner,
            TlsFiles certificates) {
        this(
                streams,
                environment,
                time,
                guard,
                snapshotRunner,
                certificates,
                Optional.empty(),
                UnaryOperator.identity());
    }

    /** A plain etcdctl context, with no guard and no snapshot tool. */
    public CtlContext(StdStreams streams, Map<String, String> environment, Clock time) {
        this(streams, environment, time, MemberAddGuard.NONE, SnapshotRunner.NONE, TlsFiles.NONE);
    }

    /** The same on other streams. */
    public CtlContext withStreams(StdStreams others) {
        return new CtlContext(others, environment, time, guard, snapshotRunner, certificates, timeout, route);
    }

    /** The same under a guard, which is asked before a member is added. */
    public CtlContext guardedBy(MemberAddGuard other) {
        return new CtlContext(streams, environment, time, other, snapshotRunner, certificates, timeout, route);
    }

    public CtlContext with(TlsFiles others) {
        return new CtlContext(streams, environment, time, guard, snapshotRunner, others, timeout, route);
    }

    /** Returns a copy with another default timeout. */
    public CtlContext withTimeout(Duration limit) {
        return new CtlContext(
                streams, environment, time, guard, snapshotRunner, certificates, Optional.of(limit), route);
    }

    /** The same for members that are not reachable at their advertised URLs. */
    public CtlContext routedBy(UnaryOperator<String> other) {
        return new CtlContext(streams, environment, time, guard, snapshotRunner, certificates, timeout, other);
    }
}
