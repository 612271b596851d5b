package turtlelab.labctl.fault.outage;

import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.model.OutageKind;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;
import turtlelab.labctl.lab.LiveLab;

/** The entry to the client outages. It waits until the client has what an outage needs, and then injects it. */
public final class OutageInjector {
    private OutageInjector() {}

    /**
     * Returns the outage's fault once the client has met it.
     *
     * @throws OutageNotMetException if the client does not meet it
     */
    public static Fault inject(LiveLab lab, FaultSpec spec, OutageOptions options, OutageFaults faults)
            throws InterruptedException {
        var client = spec.groups().getFirst().getFirst();
        return inject(new OutageContext(new LiveOutageTarget(lab, client), faults, spec, options));
    }

    static Fault inject(OutageContext context) throws InterruptedException {
        var outage = ClientOutage.of(context.spec().kind().outage().orElseThrow());
        if (!context.target().isTls()) {
            context.await(outage::findLack);
        } else if (outage.needsTraffic()) {
            throw context.notMet("it needs the client's requests, which TLS hides", "run it on a lab without TLS");
        } else {
            context.await(new SilenceOutage()::findLack);
        }
        var fault = outage.inject(context);
        // A duration counts only from now, since the outage may have taken longer than that to begin.
        var duration = context.spec().duration();
        return duration.isPresent() ? context.faults().endAfter(fault, duration.get()) : fault;
    }

    /** Whether the client has ever used the feature of etcd that the outage is about. */
    public static boolean concerns(OutageKind kind, ClientState client, boolean isTls) {
        var outage = ClientOutage.of(kind);
        if (isTls) {
            return !outage.needsTraffic() && client.count(Kind.CONNECTION) > 0;
        }
        return outage.signs().stream().anyMatch(it -> client.count(it) > 0);
    }
}
