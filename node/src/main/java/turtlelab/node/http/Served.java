package turtlelab.node.http;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.security.SecureRandom;
import java.util.Optional;
import turtlelab.node.auth.Logins;
import turtlelab.node.auth.Passwords;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.lease.Lessor;
import turtlelab.node.member.Members;
import turtlelab.node.replica.Replica;
import turtlelab.node.watch.Watches;

/**
 * The services that a client port exposes.
 * @param watches closed by their owner, after the port
 * @param registry the registry for {@code /metrics}; one per client port
 * @param fatal called when socket buffers run out
 */
public record Served(
        Replica replica,
        Members members,
        Lessor lessor,
        Watches watches,
        Logins logins,
        Vitals vitals,
        PrometheusRegistry registry,
        FatalHandler fatal) {
    /**
 * Services without node metrics or auth tokens.
 */
    public Served(
            Replica replica, Members members, Lessor lessor, Watches watches, FatalHandler fatal) {
        this(
                replica,
                members,
                lessor,
                watches,
                new Logins(new Passwords(new SecureRandom()), Optional.empty()),
                Vitals.UNKNOWN,
                new PrometheusRegistry(),
                fatal);
    }
}
