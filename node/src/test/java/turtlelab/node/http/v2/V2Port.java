package turtlelab.node.http.v2;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.auth.PasswordHasher;
import turtlelab.node.base.TimeSource;
import turtlelab.node.grpc.RequestLimits;
import turtlelab.node.grpc.ResponseMemoryPool;
import turtlelab.node.http.ClientPort;
import turtlelab.node.http.ClientServices;
import turtlelab.node.lease.StandaloneLessor;
import turtlelab.node.member.PromotionForwarder;
import turtlelab.node.member.ReplicatedMembers;
import turtlelab.node.replica.Replica;
import turtlelab.node.replica.ThrowingHandler;
import turtlelab.node.transport.stats.AppendTraffic;
import turtlelab.node.watch.WatchHub;

/** The real client port with the v2 API on a replica made for tests. */
final class V2Port<R extends Replica> implements AutoCloseable {
    private final R replica;
    private final WatchHub watchHub;
    private final V2Api v2;
    private final ClientPort port;

    V2Port(R replica) throws Exception {
        this(replica, TimeSource.SYSTEM);
    }

    /** Creates a port whose v2 API computes expirations with this clock. */
    V2Port(R replica, TimeSource time) throws Exception {
        this(replica, time, new ResponseMemoryPool(RequestLimits.STANDARD));
    }

    V2Port(R replica, TimeSource time, ResponseMemoryPool responses) throws Exception {
        this.replica = replica;
        var dependencies = new ReplicatedMembers.Dependencies(
                _ -> Optional.empty(),
                (_, _) -> CompletableFuture.completedFuture(new PromotionForwarder.Reply(false, Optional.empty())),
                TimeSource.SYSTEM);
        var members = new ReplicatedMembers(replica, dependencies, true, 1);
        watchHub = WatchHub.start(replica, TimeSource.SYSTEM, Duration.ofMinutes(10), new ThrowingHandler());
        v2 = new V2Api(
                replica,
                members,
                new V2Api.Dependencies(
                        time,
                        new PasswordHasher(new SecureRandom(), 4),
                        new AppendTraffic(TimeSource.SYSTEM, Duration.ofMillis(100)),
                        responses));
        port = ClientPort.open(
                new ClientPort.Settings(
                        List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                        RequestLimits.STANDARD,
                        "test",
                        Duration.ofSeconds(1)),
                new ClientServices(
                        replica, members, StandaloneLessor.of(replica), watchHub, responses, new ThrowingHandler()),
                v2,
                TimeSource.SYSTEM);
    }

    R replica() {
        return replica;
    }

    RawHttp http() {
        return new RawHttp(port.addresses().getFirst());
    }

    @Override
    public void close() throws Exception {
        v2.close();
        port.close();
        watchHub.close();
    }
}
