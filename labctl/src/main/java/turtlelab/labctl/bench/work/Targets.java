package turtlelab.labctl.bench.work;

import java.util.List;
import turtlelab.join.tls.Tls;

/**
 * The client URLs of the nodes under load, in order, and the TLS credentials for them.
 */
public record Targets(List<String> urls, Tls tls) {
    public Targets first() {
        return new Targets(urls.subList(0, 1), tls);
    }
}
