package turtlelab.labctl.bench.workload;

import java.util.List;
import turtlelab.common.tls.Tls;

/** The client URLs of the nodes under load, in order, and the TLS credentials for them. */
public record BenchTargets(List<String> urls, Tls tls) {
    public BenchTargets first() {
        return new BenchTargets(urls.subList(0, 1), tls);
    }
}
