package turtlelab.labctl.fault.model;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.common.labcontrol.NodeFaults;
import turtlelab.labctl.fault.relay.LinkFaults;
import turtlelab.labctl.fault.relay.RelayLink;

/**
 * The combined effect of all active faults at one instant. It is always recomputed from the list,
 * so faults compose.
 */
public record EffectiveFaults(List<Fault> faults, long now) {

    /** etcdctl gives up on a write after this long, so a voter whose sync takes longer is of no use to it. */
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    public EffectiveFaults {
        faults = faults.stream().filter(it -> !it.isExpiredAt(now)).toList();
    }

    public Stream<Fault> of(FaultKind kind) {
        return faults.stream().filter(it -> it.kind() == kind);
    }

    /** The nodes affected by faults of these kinds. */
    public Set<String> nodes(Predicate<FaultKind> kinds) {
        return faults.stream()
                .filter(it -> kinds.test(it.kind()))
                .flatMap(it -> it.nodes().stream())
                .collect(Collectors.toSet());
    }

    /** The combined faults of each affected link. */
    public Map<RelayLink, LinkFaults> linkFaults() {
        var all = new HashMap<RelayLink, LinkFaults>();
        faults.forEach(fault -> fault.links().forEach(link -> all.merge(link, linkFaultsOf(fault), LinkFaults::and)));
        return all;
    }

    private LinkFaults linkFaultsOf(Fault fault) {
        return isInActivePhase(fault) ? fault.kind().linkFaults(fault.dose()) : LinkFaults.NONE;
    }

    public NodeFaults nodeFaults(String node) {
        return faults.stream()
                .filter(it -> it.nodes().contains(node))
                .map(this::nodeFaultsOf)
                .reduce(NodeFaults.NONE, NodeFaults::and);
    }

    private NodeFaults nodeFaultsOf(Fault fault) {
        return isInActivePhase(fault) ? fault.kind().nodeFaults(fault.dose().amount()) : NodeFaults.NONE;
    }

    private boolean isInActivePhase(Fault fault) {
        return !fault.kind().isPeriodic() || fault.phase(now) % 2 == 0;
    }

    /** The fraction of time for which CPU throttling suspends the node. */
    public double throttleRatio(String node) {
        return of(FaultKind.STARVE)
                .filter(it -> it.nodes().contains(node))
                .mapToDouble(it -> it.dose().amount())
                .max()
                .orElse(0);
    }

    /** The lowest of the node's memory limits, in bytes. */
    public Optional<Long> memoryLimit(String node) {
        return of(FaultKind.MEMORY_LIMIT)
                .filter(it -> it.nodes().contains(node))
                .map(it -> (long) it.dose().amount())
                .min(Comparator.naturalOrder());
    }

    /** Whether the fault cuts its links, always or periodically. */
    public boolean cutsLinks(Fault fault) {
        return fault.kind().isLinkFault()
                && fault.kind().linkFaults(fault.dose()).cut();
    }

    /**
     * The size of the largest group that one of these running nodes can reach, at the worst moment.
     */
    public int largestGroup(Collection<String> running) {
        var down = nodes(kind -> kind.isFatal() || kind == FaultKind.PAUSE);
        var available = running.stream()
                .filter(it -> !down.contains(it) && throttleRatio(it) < 1)
                .filter(it -> nodeFaults(it).syncMillis() < WRITE_TIMEOUT.toMillis())
                .toList();
        var cut = faults.stream()
                .filter(this::cutsLinks)
                .flatMap(it -> it.links().stream())
                .flatMap(it -> Stream.of(it, it.reversed()))
                .collect(Collectors.toSet());
        return available.stream()
                .mapToInt(one -> (int) available.stream()
                        .filter(other -> !cut.contains(new RelayLink(one, other)))
                        .count())
                .max()
                .orElse(0);
    }
}
