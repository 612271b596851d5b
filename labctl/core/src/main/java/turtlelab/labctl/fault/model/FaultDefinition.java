package turtlelab.labctl.fault.model;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import turtlelab.common.labcontrol.NodeFaults;
import turtlelab.labctl.fault.action.FaultAction;
import turtlelab.labctl.fault.relay.LinkFaults;

/** A builder of one row of {@link FaultKind}. What is not set follows from the effect. */
final class FaultDefinition {

    final FaultKind.Effect effect;
    final String usage;
    final String description;
    final Set<Trait> traits = EnumSet.noneOf(Trait.class);
    FaultUnit unit = FaultUnit.NONE;
    Optional<String> label = Optional.empty();
    Optional<String> alias = Optional.empty();
    Optional<OutageKind> outage = Optional.empty();
    FaultRequirement requirement;
    FaultAction action = FaultAction.NONE;
    Function<Fault.Intensity, LinkFaults> onLinks = _ -> LinkFaults.CUT;
    DoubleFunction<NodeFaults> onNodes = _ -> NodeFaults.NONE;

    /** What sets a kind apart from others of its effect. */
    enum Trait {
        /** It takes {@code --every}, and is active in every other period. */
        PERIODIC,
        /** It is over as soon as it is injected. */
        INSTANT,
        /** It ends its nodes at their next write. */
        FATAL,
        /** The fault daemon has to maintain it. */
        MAINTAINED,
        /** It destroys data that healing does not bring back. */
        IRREVERSIBLE,
        /** It is over once the user has started its nodes. */
        ENDS_AT_START
    }

    private FaultDefinition(FaultKind.Effect effect, String usage, String description) {
        this.effect = effect;
        this.usage = usage;
        this.description = description;
        requirement = switch (effect) {
            case DROP -> FaultRequirement.FIREWALL_OR_RELAY;
            case RELAY -> FaultRequirement.RELAY;
            case TERMINATE -> FaultRequirement.KILL;
            case SUSPEND -> FaultRequirement.PAUSE;
            case LIMIT -> FaultRequirement.PRLIMIT;
            case DISK_OR_CLOCK -> FaultRequirement.TURTLED;
            case DAMAGE, API -> FaultRequirement.NONE;
            case DNS -> FaultRequirement.NAME_SERVER;
        };
    }

    /** Begins a definition; the usage ends with the default amount, if it takes one. */
    static FaultDefinition define(FaultKind.Effect effect, String usage, String description) {
        return new FaultDefinition(effect, usage, description);
    }

    /** Begins the definition of an outage. A named client's relay is on this host, so any driver supports it. */
    static FaultDefinition clientOutage(OutageKind outage, String description) {
        var definition = define(FaultKind.Effect.DROP, "CLIENT", description).needing(FaultRequirement.NONE);
        definition.outage = Optional.of(outage);
        return definition;
    }

    FaultDefinition in(FaultUnit other) {
        unit = other;
        return this;
    }

    /** The name in help and manual, if it is not the stored one. */
    FaultDefinition labelled(String name) {
        label = Optional.of(name);
        return this;
    }

    /** Toxiproxy's name for it. */
    FaultDefinition alsoCalled(String name) {
        alias = Optional.of(name);
        return this;
    }

    FaultDefinition with(Trait... more) {
        traits.addAll(List.of(more));
        return this;
    }

    FaultDefinition needing(FaultRequirement other) {
        requirement = other;
        return this;
    }

    FaultDefinition injectedBy(FaultAction other) {
        action = other;
        return this;
    }

    /** The state of its links, if they are not cut. */
    FaultDefinition onLinks(Function<Fault.Intensity, LinkFaults> state) {
        onLinks = state;
        return this;
    }

    /** The state of its nodes' disks and clocks, by the amount. */
    FaultDefinition onNodes(DoubleFunction<NodeFaults> state) {
        onNodes = state;
        return this;
    }
}
