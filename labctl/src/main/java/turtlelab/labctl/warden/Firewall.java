package turtlelab.labctl.warden;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.exec.Shell;
import turtlelab.labctl.fault.Means;
import turtlelab.labctl.fault.kind.Climate;
import turtlelab.labctl.fault.kind.Kind;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.relay.Link;
import turtlelab.labctl.relay.Weather;

/**
 * An injector of partitions and packet loss: one nftables table per node, replaced as a whole.
 */
final class Firewall implements Post.Matter<String> {

    private static final String TABLE = "table ip turtlelab";
    private static final String REMOVAL = "add %1$s; delete %1$s;".formatted(TABLE);

    @Override
    public Kind.Effect effect() {
        return Kind.Effect.DROP;
    }

    @Override
    public Optional<String> wanted(LiveLab lab, NodeSpec node, Climate climate) {
        var weather = climate.weather();
        return weather.isEmpty() || !new Means(lab).hasFirewall()
                ? Optional.empty()
                : table(lab.lab(), node, weather);
    }

    /**
 * Peer packets are dropped at the receiver, so that the sender gets no error.
 */
    static Optional<String> table(Lab lab, NodeSpec node, Map<Link, Weather> weather) {
        var in = new StringBuilder();
        for (var peer : lab.nodes()) {
            for (var end : List.of("sport", "dport")) {
                in.append(
                        rule(
                                "ip saddr %s tcp %s %d"
                                        .formatted(peer.vm(), end, lab.ports().peer()),
                                new Link(peer.name(), node.name()),
                                weather));
            }
        }
        var clients = new Link(Link.CLIENTS, node.name());
        in.append(rule("tcp dport " + lab.ports().client(), clients, weather));
        var out = rule("tcp sport " + lab.ports().client(), clients.back(), weather);
        return in.isEmpty() && out.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "%s { %s %s }"
                                .formatted(
                                        TABLE,
                                        chain("input", in.toString()),
                                        chain("output", out)));
    }

    private static String chain(String hook, String rules) {
        return "chain on_%1$s { type filter hook %1$s priority -10; %2$s};".formatted(hook, rules);
    }

    private static String rule(String packets, Link link, Map<Link, Weather> all) {
        var weather = all.getOrDefault(link, Weather.FAIR);
        if (weather.cut()) {
            // The other direction needs the acknowledgements that travel in this one.
            return packets
                    + (all.getOrDefault(link.back(), Weather.FAIR).cut()
                            ? " drop; "
                            : " tcp flags & psh == psh drop; ");
        }
        return weather.loss() == 0
                ? ""
                : "%s numgen random mod 1000 < %d drop; "
                        .formatted(packets, Math.min(999, Math.round(1000 * weather.loss())));
    }

    @Override
    public boolean tell(
            LiveLab lab, NodeSpec node, Optional<NodeProcess> daemon, Optional<String> wanted) {
        var shell =
                new Means(lab).hasFirewall()
                        ? lab.driver().firewall(node)
                        : Optional.<Shell>empty();
        var failed =
                shell.map(it -> it.run(Command.of("nft", REMOVAL + wanted.orElse(""))))
                        .filter(it -> !it.succeeded());
        if (failed.isPresent()) {
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "nft fails (%s): the node's machine needs the package nftables"
                            .formatted(failed.get().err().strip()));
        }
        return true;
    }
}
