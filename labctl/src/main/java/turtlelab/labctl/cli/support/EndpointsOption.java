package turtlelab.labctl.cli.support;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Option;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.tls.Tls;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.provider.ClientVariables;

/** The option that selects a cluster by the client URLs of some members. */
public final class EndpointsOption {
    @Option(
            names = "--endpoints",
            split = ",",
            paramLabel = "URL",
            description = "Client URLs of some members (default: those of the current lab).")
    private List<String> urls = List.of();

    /** The given URLs, or else the current lab's; empty if there is no lab. */
    public List<String> orThoseOf(LabOptions lab) {
        if (urls.isEmpty()) {
            var found = lab.find();
            found.ifPresent(it -> new ClusterProbe(it).requireOwnEndpoints());
            return found.map(it -> List.of(it.endpoints().split(","))).orElse(List.of());
        }
        return urls.stream().map(OptionValues::url).toList();
    }

    /** The lab's credentials for URLs of its own nodes; otherwise those of etcdctl's variables. */
    public static ClientCredentials credentialsFor(
            List<String> urls, Supplier<Optional<LiveLab>> lab, Map<String, String> environment) {
        return (urls.stream().anyMatch(Tls::isHttps) ? lab.get() : Optional.<LiveLab>empty())
                .map(LiveLab::clientConfig)
                .filter(it -> it.endpoints().containsAll(urls))
                .map(ClientConfig::credentials)
                .orElseGet(() -> ClientVariables.credentials(environment));
    }
}
