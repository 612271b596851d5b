package turtlelab.labctl.fault.daemon;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.fault.SupportedFaults;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.relay.LinkFaults;
import turtlelab.labctl.fault.relay.RelayLink;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodePlacement;

/** An injector of partitions and packet loss: one nftables table per node, replaced as a whole. */
final class NftablesFirewall implements NodeUpdater.Injector<String> {

    private static final String TABLE = "table ip turtlelab";
    private static final String REMOVAL = "add %1$s; delete %1$s;".formatted(TABLE);

    @Override
    public FaultKind.Effect effect() {
        return FaultKind.Effect.DROP;
    }

    @Override
    public Optional<String> desired(LiveLab lab, NodeSpec node, EffectiveFaults effective) {
        var faults = effective.linkFaults();
        return faults.isEmpty() || !new SupportedFaults(lab).hasFirewall()
                ? Optional.empty()
                : table(lab.spec().nodes(), lab::placement, node, faults);
    }

    /** Peer packets are dropped at the receiver, so that the sender gets no error. */
    static Optional<String> table(
            List<NodeSpec> nodes,
            Function<NodeSpec, NodePlacement> placements,
            NodeSpec node,
            Map<RelayLink, LinkFaults> faults) {
        var in = new StringBuilder();
        for (var peer : nodes) {
            var remote = placements.apply(peer).peer();
            int ownPort = placements.apply(node).peer().port();
            var link = new RelayLink(peer.name(), node.name());
            in.append(rule("ip saddr %s tcp sport %d".formatted(remote.host(), remote.port()), link, faults));
            in.append(rule("ip saddr %s tcp dport %d".formatted(remote.host(), ownPort), link, faults));
        }
        var clients = new RelayLink(RelayLink.CLIENTS, node.name());
        in.append(rule("tcp dport " + placements.apply(node).client().port(), clients, faults));
        var out = rule("tcp sport " + placements.apply(node).client().port(), clients.reversed(), faults);
        return in.isEmpty() && out.isEmpty()
                ? Optional.empty()
                : Optional.of("%s { %s %s }".formatted(TABLE, chain("input", in.toString()), chain("output", out)));
    }

    private static String chain(String hook, String rules) {
        return "chain on_%1$s { type filter hook %1$s priority -10; %2$s};".formatted(hook, rules);
    }

    private static String rule(String packets, RelayLink link, Map<RelayLink, LinkFaults> all) {
        var faults = all.getOrDefault(link, LinkFaults.NONE);
        if (faults.cut()) {
            // The other direction needs the acknowledgements that travel in this one.
            return packets
                    + (all.getOrDefault(link.reversed(), LinkFaults.NONE).cut()
                            ? " drop; "
                            : " tcp flags & psh == psh drop; ");
        }
        return faults.loss() == 0
                ? ""
                : "%s numgen random mod 1000 < %d drop; "
                        .formatted(packets, Math.min(999, Math.round(1000 * faults.loss())));
    }

    @Override
    public boolean apply(LiveLab lab, NodeSpec node, Optional<NodeProcess> daemon, Optional<String> wanted) {
        var shell = new SupportedFaults(lab).hasFirewall() ? lab.driver().firewall(node) : Optional.<Shell>empty();
        var failed = shell.map(it -> it.run(ShellCommand.of("nft", REMOVAL + wanted.orElse(""))))
                .filter(it -> !it.succeeded());
        if (failed.isPresent()) {
            throw LabException.unavailable("nft fails (%s): the node's machine needs the package nftables"
                    .formatted(failed.get().err().strip()));
        }
        return true;
    }
}
