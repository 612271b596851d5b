package turtlelab.labctl.cli.support;

import java.util.List;
import picocli.CommandLine.Option;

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
            return lab.find().map(it -> List.of(it.endpoints().split(","))).orElse(List.of());
        }
        return urls.stream().map(OptionValues::url).toList();
    }
}
