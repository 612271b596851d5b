package turtlelab.labctl.fault.outage;

import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.lab.LiveLab;

/**
 * One outage of a named client. The injector adds its link fault, lets it complete, and heals it unless it lasts. Each
 * wait throws {@link OutageNotMetException} if the client does not meet the outage.
 */
public abstract class ClientOutage {
    final OutageContext context;

    ClientOutage(OutageContext context) {
        this.context = context;
    }

    /** Waits until the client has what this outage needs. */
    public static ClientOutage prepare(LiveLab lab, FaultSpec spec, OutageOptions options) throws InterruptedException {
        var context = new OutageContext(lab, spec, options, new OutageCluster(lab));
        var kind = spec.kind();
        boolean isTls = lab.spec().tls();
        if (isTls && OutageRequirements.needsTraffic(kind)) {
            throw context.notMet("it needs the client's requests, which TLS hides", "run it on a lab without TLS");
        }
        var state = context.await(it -> OutageRequirements.findLack(kind, it, isTls));
        return switch (kind) {
            case EXPIRE_LEASES -> new LeaseOutage(context);
            case BREAK_WATCHES, COMPACT_WATCHES -> new WatchOutage(context, state.watches());
            case ISOLATE_MEMBER -> new MemberOutage(context, OutageRequirements.memberOf(state));
            case SILENCE -> new SilenceOutage(context);
            case LOSE_RESPONSE -> new ResponseOutage(context, state);
            case INVALIDATE_TOKEN -> new TokenOutage(context, state);
            default -> throw new IllegalArgumentException(kind + " is no client outage");
        };
    }

    /** The fault that the daemon applies. It has no duration, which counts only from the outage's completion. */
    public FaultSpec linkFault() {
        return context.spec().without("for");
    }

    /** That fault as it is listed. */
    public Fault label(Fault fault) {
        return fault;
    }

    /** Does the rest of the outage while its fault is active. */
    public abstract void complete() throws InterruptedException;

    /** Waits for what the client can meet only after the fault has ended. */
    public void awaitAftermath() throws InterruptedException {}
}
