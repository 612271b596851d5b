package turtlelab.etcdctl.v3.lease;

import java.io.PrintStream;
import java.time.Duration;
import turtlelab.api.LeaseKeepAliveResponse;
import turtlelab.common.base.Clock;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.display.Display;
import turtlelab.etcdctl.display.LeaseIdFormat;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.GoFlagException;
import turtlelab.etcdctl.flag.HexId;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.v3.CtlErrors;

/** {@code lease grant|revoke|timetolive|list|keep-alive}. */
public final class V3LeaseCommands {

    /** etcdctl's exit code when the cluster is unreachable. */
    private static final int BAD_CONNECTION = 2;

    private static final Duration FIRST_RESPONSE_TIMEOUT = Duration.ofSeconds(5);

    private final GrpcCluster cluster;
    private final CtlLeaseClient leases;
    private final Display display;
    private final Clock time;

    public V3LeaseCommands(GrpcCluster cluster, Display display, Clock time) {
        this.cluster = cluster;
        this.leases = new CtlLeaseClient(cluster);
        this.display = display;
        this.time = time;
    }

    public void grant(ParsedFlags flags) {
        if (flags.args().size() != 1) {
            throw CtlErrors.badArguments("lease grant command needs TTL argument");
        }
        long ttl = ttl(flags.args().getFirst());
        try {
            display.leaseGrant(leases.grant(ttl));
        } catch (GrpcCallException e) {
            throw failed("failed to grant lease", e);
        }
    }

    private static long ttl(String arg) {
        try {
            return HexId.decimal(arg);
        } catch (GoFlagException e) {
            throw CtlErrors.badArguments("bad TTL (%s)".formatted(e.getMessage()));
        }
    }

    public void revoke(ParsedFlags flags) {
        if (flags.args().size() != 1) {
            throw CtlErrors.badArguments("lease revoke command needs 1 argument");
        }
        long id = id(flags);
        try {
            display.leaseRevoke(id, leases.revoke(id));
        } catch (GrpcCallException e) {
            throw failed("failed to revoke lease", e);
        }
    }

    public void timeToLive(ParsedFlags flags) {
        if (flags.args().size() != 1) {
            throw CtlErrors.badArguments("lease timetolive command needs lease ID as argument");
        }
        boolean keys = flags.isOn("keys");
        try {
            display.timeToLive(leases.timeToLive(id(flags), keys), keys);
        } catch (GrpcCallException e) {
            throw unreachable(e);
        }
    }

    public void list() {
        try {
            var listing = leases.list();
            display.leases(listing.header(), listing.ids());
        } catch (GrpcCallException e) {
            throw unreachable(e);
        }
    }

    /**
     * Renews a lease until it expires or is revoked.
     *
     * @param out where the simple format reports that
     */
    public void keepAlive(ParsedFlags flags, PrintStream out) throws InterruptedException {
        if (flags.args().size() != 1) {
            throw CtlErrors.badArguments("lease keep-alive command needs lease ID as argument");
        }
        long id = id(flags);
        if (flags.isOn("once")) {
            once(id);
            return;
        }
        new KeepAliveLoop(leases, time).run(id, FIRST_RESPONSE_TIMEOUT, display::keepAlive);
        if (display.name().equals("simple")) {
            out.println("lease %s expired or revoked.".formatted(LeaseIdFormat.of(id)));
        }
    }

    private void once(long id) {
        LeaseKeepAliveResponse response;
        try {
            response = leases.keepAlive(id);
        } catch (GrpcCallException e) {
            throw unreachable(e);
        }
        if (response.getTTL() <= 0) {
            throw new CtlException(BAD_CONNECTION, "Error: etcdserver: requested lease not found");
        }
        display.keepAlive(response);
    }

    private static long id(ParsedFlags flags) {
        try {
            return HexId.signed(flags.args().getFirst());
        } catch (GoFlagException e) {
            throw CtlErrors.badArguments("bad lease ID arg (%s), expecting ID in Hex".formatted(e.getMessage()));
        }
    }

    private CtlException failed(String what, GrpcCallException failure) {
        return new CtlException(
                CtlErrors.FAILED,
                "Error: %s (%s)%s".formatted(what, CtlErrors.text(failure), CtlErrors.cause(failure, cluster)));
    }

    private CtlException unreachable(GrpcCallException failure) {
        return new CtlException(BAD_CONNECTION, CtlErrors.of(failure, cluster).text());
    }
}
