package turtlelab.labctl.fault.daemon;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import turtlelab.drivers.api.DriverCapability;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.relay.LinkFaults;
import turtlelab.labctl.fault.relay.RelayLink;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodePlacement;

/**
 * Injects latency on machines: a netem queue for each delayed link, at the sender. Other traffic,
 * such as ssh, matches no filter and passes at once.
 */
final class NetemShaper implements NodeUpdater.Injector<List<String>> {

    /**
     * Clients may arrive on any device. The handle distinguishes our queues from an
     * administrator's.
     */
    private static final String SCRIPT = """
            for device in /sys/class/net/*/ifindex; do
              device=${device%/*}; device=${device##*/}
              case $(tc qdisc show dev "$device" root) in
                *"htb 7e:"*) tc qdisc del dev "$device" root ;;
              esac
              tc -batch - <<END
            COMMANDS
            END
            done
            """;

    /**
     * CentOS Stream 10 blacklists the module. That stops the kernel from loading it for tc, but not
     * a request by name. If it is missing, tc fails.
     */
    private static final String LOAD_MODULE = "modprobe --quiet sch_netem || true\n";

    @Override
    public FaultKind.Effect effect() {
        return FaultKind.Effect.RELAY;
    }

    @Override
    public Optional<List<String>> desired(LiveLab lab, NodeSpec node, EffectiveFaults effective) {
        return hasNetem(lab)
                ? Optional.of(commands(lab.spec().nodes(), lab::placement, node, effective.linkFaults()))
                        .filter(it -> !it.isEmpty())
                : Optional.empty();
    }

    /** The lines for {@code tc -batch}; none when no link of this node is delayed. */
    static List<String> commands(
            List<NodeSpec> nodes,
            Function<NodeSpec, NodePlacement> placements,
            NodeSpec node,
            Map<RelayLink, LinkFaults> links) {
        var commands = new ArrayList<String>();
        for (var peer : nodes) {
            var remote = placements.apply(peer).peer();
            var match = "match ip dst %s/32 match ip %s %d 0xffff";
            var matches = List.of(
                    match.formatted(
                            remote.host(),
                            "sport",
                            placements.apply(node).peer().port()),
                    match.formatted(remote.host(), "dport", remote.port()));
            addQueue(commands, links.getOrDefault(new RelayLink(node.name(), peer.name()), LinkFaults.NONE), matches);
        }
        // netem delays only what is sent, so a response also bears the latency of its request.
        var requests = new RelayLink(RelayLink.CLIENTS, node.name());
        var roundTrip = links.getOrDefault(requests, LinkFaults.NONE)
                .and(links.getOrDefault(requests.reversed(), LinkFaults.NONE));
        addQueue(
                commands,
                roundTrip,
                List.of("match ip sport %d 0xffff"
                        .formatted(placements.apply(node).client().port())));
        if (!commands.isEmpty()) {
            commands.addFirst("qdisc replace dev $device root handle 7e: htb");
        }
        return commands;
    }

    private static void addQueue(List<String> commands, LinkFaults link, List<String> matches) {
        if (link.delay().isZero() && link.jitter().isZero()) {
            return;
        }
        var id = "7e:%x".formatted(commands.size() + 1);
        commands.add("class add dev $device parent 7e: classid %s htb rate 10gbit quantum 60000".formatted(id));
        // With a rate, netem keeps packets in order under jitter.
        commands.add("qdisc add dev $device parent %s netem limit 10000 delay %dms %dms rate 10gbit"
                .formatted(id, link.delay().toMillis(), link.jitter().toMillis()));
        for (var match : matches) {
            commands.add("filter add dev $device parent 7e: protocol ip prio 1 u32 %s flowid %s".formatted(match, id));
        }
    }

    @Override
    public boolean apply(LiveLab lab, NodeSpec node, Optional<NodeProcess> daemon, Optional<List<String>> wanted) {
        if (!hasNetem(lab)) {
            return true;
        }
        var shell = lab.driver().shell(node);
        var output = shell.run(script(wanted.orElse(List.of())));
        if (!output.succeeded()) {
            shell.run(script(List.of())); // tc has applied the lines before the failed one
            throw LabException.unavailable(("tc fails (%s): the machine needs tc and the kernel module sch_netem,"
                            + " which `bootstrap/dependencies.sh faults` or `vagrant provision` installs")
                    .formatted(output.err().lines().findFirst().orElse("")));
        }
        return true;
    }

    private static ShellCommand script(List<String> commands) {
        var script = SCRIPT.replace("COMMANDS", String.join("\n", commands));
        return ShellCommand.of("/bin/sh", "-ec", commands.isEmpty() ? script : LOAD_MODULE + script);
    }

    private static boolean hasNetem(LiveLab lab) {
        return lab.driver().capabilities().contains(DriverCapability.NETEM);
    }
}
