package turtlelab.labctl.cli.auto;

import picocli.CommandLine.Parameters;
import turtlelab.labctl.auto.AutoClusterClient;
import turtlelab.labctl.auto.HostRow;
import turtlelab.labctl.cli.support.OptionValues;

/** An argument that names a host of the cluster. */
final class AutoHostArgument {
    @Parameters(paramLabel = "HOST", description = "The host's name, as `labctl auto status` shows it.")
    private String name = "";

    /** The name, checked against the known hosts, since a typo would be accepted silently. */
    String validated(AutoClusterClient cluster) throws InterruptedException {
        var names = cluster.snapshot().hosts().stream().map(HostRow::name).toList();
        if (!names.contains(name)) {
            throw OptionValues.invalid("no host %s here; hosts are: %s".formatted(name, String.join(", ", names)));
        }
        return name;
    }
}
