package turtlelab.labctl.cli.lifecycle;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.drivers.Drivers;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.SetOptions;
import turtlelab.labctl.cli.support.ToolOffer;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.RelayMode;

/** The options that, with {@code lab.yaml}, describe a temporary lab. */
public final class TemporaryLabOptions {

    @Mixin
    private final SetOptions set = new SetOptions();

    @Mixin
    private final BinaryOption binary = new BinaryOption();

    @Option(names = "--tls", description = "Require mutual TLS on all ports.")
    private boolean tls;

    @Option(
            names = "--relay",
            paramLabel = "TRAFFIC",
            description = "The traffic to route through the lab's relay: ${COMPLETION-CANDIDATES} (default: all).")
    private @Nullable RelayMode relay;

    public RelayMode relay() {
        return Objects.requireNonNullElse(relay, RelayMode.ALL);
    }

    public boolean isGiven() {
        return tls || relay != null || set.isGiven() || binary.isGiven();
    }

    /**
     * The lab to copy to free addresses.
     *
     * @throws LabException if this machine cannot run it
     */
    public LabSpec template(LabOptions options, Optional<Integer> count) {
        var lab = options.template();
        var unmet = Drivers.unmetRequirement(lab.driver(), options.session().environment());
        if (unmet.isPresent()) {
            throw OptionValues.invalid(unmet.get());
        }
        lab = count.isPresent() ? lab.withNodes(count.get()) : lab;
        for (var node : lab.nodes()) { // a path in lab.yaml is relative to that file
            var path = lab.binary(node).filter(it -> it.contains("/"));
            if (path.isPresent()) {
                var absolute = options.folder().path().resolveSibling(path.get());
                lab = lab.withBinary(List.of(node), absolute.toString());
            }
        }
        lab = set.withSettings(lab.withTls(tls || lab.tls()), lab.nodes());
        binary.resolve(options);
        lab = binary.applyTo(lab, lab.nodes(), options.session());
        new ToolOffer(options.session()).requireEtcd(lab);
        return lab;
    }
}
