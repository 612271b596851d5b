package turtlelab.labctl.fault;

import java.util.Optional;
import turtlelab.drivers.api.DriverCapability;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.model.TargetResolver;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.lab.TracingHost;

/** The faults that a lab's driver and engine support. */
public record SupportedFaults(LiveLab lab) {

    public boolean supports(FaultKind kind) {
        return kind.requirement().isMetBy(lab);
    }

    public boolean hasFirewall() {
        return has(DriverCapability.FIREWALL);
    }

    /**
     * Whether a random schedule may contain this fault. Those of etcd have no disk faults and no power loss, so that a
     * seed gives the same schedule in every release, and on hosts with and without strace.
     */
    public boolean allowsAtRandom(FaultSpec spec) {
        boolean needsTurtled = spec.kind().isDiskFault() || spec.kind() == FaultKind.POWER_LOSS;
        return (!needsTurtled || lab.spec().engine() == Engine.TURTLED)
                && unsupportedReason(spec).isEmpty();
    }

    /** Why the running lab does not support this fault, and what would. */
    public Optional<String> unsupportedReason(FaultSpec spec) {
        var kind = spec.kind();
        if (resolver().namesClient(spec) && kind != FaultKind.ISOLATE_MEMBER) {
            return Optional.empty(); // their relays are on this host, with any driver
        }
        if (!supports(kind) && kind.isDiskFault()) {
            return TracingHost.ofThisMachine()
                    .findObstacle()
                    .map(it -> spec.spelling() + " is not possible here; " + it);
        }
        if (!supports(kind)) {
            return Optional.of("%s is not possible with %s on the driver %s; it works with %s"
                    .formatted(
                            spec.spelling(),
                            lab.spec().engine(),
                            lab.spec().driver(),
                            kind.requirement().where()));
        }
        boolean byRelay = kind.effect() == FaultKind.Effect.RELAY
                ? has(DriverCapability.RELAY)
                : kind.isLinkFault() && !hasFirewall();
        var needed = spec.affectsClients() ? RelayMode.ALL : RelayMode.PEERS;
        return lab.spec().nodes().stream()
                .filter(node -> byRelay && lab.faultDaemon().relayModeOf(node).compareTo(needed) < 0)
                .findFirst()
                .map(node -> ("the %s of %s do not come through the relay;"
                                + " they do after `labctl up --relay %s && labctl restart`")
                        .formatted(spec.affectsClients() ? "clients" : "peers", node.name(), needed));
    }

    /**
     * Throws a {@link LabException} if the spec is invalid or unsupported regardless of who leads.
     */
    public void require(FaultSpec spec) {
        resolver().checkNames(spec);
        if (spec.isOptional()) {
            throw LabException.invalid("only a scenario of `labctl test` takes if-possible: leave it out");
        }
        var unsupportedReason = unsupportedReason(spec);
        if (unsupportedReason.isPresent()) {
            throw LabException.refused(unsupportedReason.get());
        }
    }

    private TargetResolver resolver() {
        return new TargetResolver(
                lab.spec().nodes().stream().map(NodeSpec::name).toList(), new ClientEndpoints(lab).names());
    }

    private boolean has(DriverCapability capability) {
        return lab.driver().capabilities().contains(capability);
    }
}
