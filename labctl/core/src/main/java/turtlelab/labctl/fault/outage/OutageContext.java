package turtlelab.labctl.fault.outage;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.TrafficEvent;
import turtlelab.labctl.lab.LiveLab;

/** The client of an outage, and the operations that all outages share. */
record OutageContext(LiveLab lab, FaultSpec spec, OutageOptions options, OutageCluster cluster) {
    String client() {
        return spec.groups().getFirst().getFirst();
    }

    ClientProbe probe() {
        return new ClientProbe(lab, client());
    }

    /** Waits for a state in which the function finds nothing lacking, or fails with what it found last. */
    ClientState await(Function<ClientState, Optional<String>> findLack) throws InterruptedException {
        var state = probe().await(options.timeout(), it -> findLack.apply(it).isEmpty());
        var lack = findLack.apply(state);
        if (lack.isEmpty()) {
            return state;
        }
        var reason = "%s (waited %d s)".formatted(lack.get(), options.timeout().toSeconds());
        if (state.count(TrafficEvent.Kind.CONNECTION) == 0) {
            throw notMet("it has never used its endpoints", "make it connect to its ETCDCTL_ENDPOINTS");
        }
        boolean isPartial = !lab.spec().tls() && state.count(TrafficEvent.Kind.UNDECODED) > 0;
        throw notMet(
                reason + (isPartial ? ", as far as its traffic could be decoded" : ""),
                "leave this outage out if the client does not work that way");
    }

    /** Waits until the client has had an event of one of these kinds since the earlier state. */
    void awaitEvent(ClientState earlier, Set<TrafficEvent.Kind> kinds, String lack) throws InterruptedException {
        await(now -> kinds.stream().anyMatch(it -> now.count(it) > earlier.count(it))
                ? Optional.empty()
                : Optional.of(lack));
    }

    void changeKeys() throws InterruptedException {
        var prefixes = new LinkedHashSet<>(options.prefixes());
        spec.changedPrefix().ifPresent(prefixes::add);
        for (var prefix : prefixes) {
            new KeyChanger(cluster, options.beforeWrite()).changeUnder(prefix);
        }
    }

    OutageNotMetException notMet(String reason, String fix) {
        return new OutageNotMetException(spec.spelling() + " " + client(), reason, fix);
    }
}
