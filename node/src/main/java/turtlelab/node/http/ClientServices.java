package turtlelab.node.http;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.security.SecureRandom;
import java.util.Optional;
import turtlelab.node.auth.Authenticator;
import turtlelab.node.auth.PasswordHasher;
import turtlelab.node.base.ServerInfo;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.grpc.ResponseMemoryPool;
import turtlelab.node.lease.Lessor;
import turtlelab.node.member.MemberService;
import turtlelab.node.replica.Replica;
import turtlelab.node.watch.WatchHub;

/**
 * The services that a client port exposes.
 *
 * @param watchHub closed by their owner, after the port
 * @param registry the registry for {@code /metrics}; one per client port
 * @param responses shared with the v2 API
 * @param fatal called when socket buffers run out
 */
public record ClientServices(
        Replica replica,
        MemberService members,
        Lessor lessor,
        WatchHub watchHub,
        Authenticator authenticator,
        NodeMetrics nodeMetrics,
        PrometheusRegistry registry,
        ServerInfo info,
        ResponseMemoryPool responses,
        FatalHandler fatal) {
    /** Services without node metrics or auth tokens. */
    public ClientServices(
            Replica replica,
            MemberService members,
            Lessor lessor,
            WatchHub watchHub,
            ResponseMemoryPool responses,
            FatalHandler fatal) {
        this(
                replica,
                members,
                lessor,
                watchHub,
                new Authenticator(new PasswordHasher(new SecureRandom()), Optional.empty()),
                NodeMetrics.UNKNOWN,
                new PrometheusRegistry(),
                ServerInfo.DEFAULT,
                responses,
                fatal);
    }
}
