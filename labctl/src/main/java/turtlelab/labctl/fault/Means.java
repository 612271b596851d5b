package turtlelab.labctl.fault;

import java.util.Optional;
import turtlelab.drivers.api.Capability;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.fault.kind.Cast;
import turtlelab.labctl.fault.kind.Kind;
import turtlelab.labctl.fault.kind.Wish;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Relayed;

/**
 * The faults that a lab's driver and engine support.
 */
public record Means(LiveLab lab) {

    /**
 * A phrase that names where a fault kind is supported.
 */
    public static String where(Kind kind) {
        return switch (kind.effect()) {
            case DROP -> "every driver, but docker only as root and with nft";
            case RELAY ->
                    kind == Kind.DELAY ? "every driver but docker" : "the drivers local and netns";
            case SWITCH -> "the engine turtled";
            case DAMAGE -> kind == Kind.WIPE ? "every lab" : "the drivers local, netns and docker";
            case NAMES -> "`labctl dns serve` of this lab";
            case DEATH, STANDSTILL -> kind == Kind.POWER_LOSS ? "the engine turtled" : "every lab";
        };
    }

    public boolean allow(Kind kind) {
        return switch (kind.effect()) {
            case DROP -> hasFirewall() || has(Capability.RELAY);
            case RELAY -> has(Capability.RELAY) || (kind == Kind.DELAY && has(Capability.NETEM));
            case DEATH ->
                    has(Capability.KILL)
                            && (kind != Kind.POWER_LOSS || lab.lab().engine() == Engine.TURTLED);
            case STANDSTILL -> has(Capability.PAUSE);
            case SWITCH -> lab.lab().engine() == Engine.TURTLED;
            case DAMAGE ->
                    kind == Kind.WIPE || lab.lab().nodes().stream().allMatch(lab::keepsFilesHere);
            case NAMES -> true;
        };
    }

    public boolean hasFirewall() {
        return has(Capability.FIREWALL);
    }

    /**
 * Why the running lab does not support this fault, and what would.
 */
    public Optional<String> objection(Wish wish) {
        var kind = wish.kind();
        if (!allow(kind)) {
            return Optional.of(
                    "%s is not possible with %s on the driver %s; it works with %s"
                            .formatted(
                                    wish.spelling(),
                                    lab.lab().engine(),
                                    lab.lab().driver(),
                                    where(kind)));
        }
        boolean byRelay =
                kind.effect() == Kind.Effect.RELAY
                        ? has(Capability.RELAY)
                        : kind.isOfLinks() && !hasFirewall();
        var needed = wish.hitsClients() ? Relayed.ALL : Relayed.PEERS;
        return lab.lab().nodes().stream()
                .filter(node -> byRelay && lab.lodge().relayed(node).compareTo(needed) < 0)
                .findFirst()
                .map(
                        node ->
                                ("the %s of %s do not come through the relay; they do"
                                                + " after `labctl up --relay %s && labctl restart`")
                                        .formatted(
                                                wish.hitsClients() ? "clients" : "peers",
                                                node.name(),
                                                needed));
    }

    /**
 * Throws a {@link LabFailure} if the spec is invalid or unsupported regardless of who leads.
 */
    public void require(Wish wish) {
        new Cast(lab.lab().nodes().stream().map(NodeSpec::name).toList()).checkNames(wish);
        var objection = objection(wish);
        if (objection.isPresent()) {
            throw new LabFailure(LabFailure.Kind.REFUSED, objection.get());
        }
    }

    private boolean has(Capability capability) {
        return lab.driver().capabilities().contains(capability);
    }
}
