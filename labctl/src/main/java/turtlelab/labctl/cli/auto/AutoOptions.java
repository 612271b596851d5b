package turtlelab.labctl.cli.auto;

import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.labctl.auto.AutoClusterClient;
import turtlelab.labctl.cli.support.EndpointsOption;
import turtlelab.labctl.cli.support.LabOptions;

/** The options that select the cluster and the output format. */
final class AutoOptions {
    /** The client URL of a first host that was started with the default flags. */
    private static final String FIRST_HOST = "http://%s:2379";

    @Mixin
    private final EndpointsOption endpoints = new EndpointsOption();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    boolean json() {
        return json;
    }

    AutoClusterClient cluster(LabOptions lab) {
        var urls = endpoints.orThoseOf(lab);
        return new AutoClusterClient(
                urls.isEmpty() ? List.of(FIRST_HOST.formatted(lab.session().host())) : urls,
                EndpointsOption.credentialsFor(urls, lab::find, lab.session().environment()));
    }
}
