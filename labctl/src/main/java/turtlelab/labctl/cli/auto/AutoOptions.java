package turtlelab.labctl.cli.auto;

import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.labctl.auto.AutoClusterClient;
import turtlelab.labctl.cli.support.EndpointsOption;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.TargetNotice;
import turtlelab.labctl.lab.Ports;

/**
 * The options that select the cluster and the output format. Without a lab, the default is a first host that was
 * started with the default flags.
 */
final class AutoOptions {
    @Mixin
    private final EndpointsOption endpoints = new EndpointsOption();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    boolean json() {
        return json;
    }

    /** The cluster, for a command that only reads. */
    AutoClusterClient cluster(LabOptions lab) {
        return cluster(lab, false);
    }

    AutoClusterClient cluster(LabOptions lab, boolean changes) {
        var urls = endpoints.orThoseOf(lab);
        var firstHost = lab.session().host() + ":" + Ports.STANDARD.client();
        if (urls.isEmpty()) {
            new TargetNotice(lab.session()).announceDefault(lab.folder(), firstHost, changes);
        }
        return new AutoClusterClient(
                urls.isEmpty() ? List.of("http://" + firstHost) : urls,
                EndpointsOption.credentialsFor(urls, lab::find, lab.session().environment()));
    }
}
