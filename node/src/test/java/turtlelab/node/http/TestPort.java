package turtlelab.node.http;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import turtlelab.node.base.TimeSource;
import turtlelab.node.grpc.KeepalivePolicy;
import turtlelab.node.grpc.RequestLimits;
import turtlelab.node.grpc.ResponseMemoryPool;
import turtlelab.node.lease.StandaloneLessor;
import turtlelab.node.listener.ListenAddresses;
import turtlelab.node.replica.FakeReplica;
import turtlelab.node.replica.ThrowingHandler;
import turtlelab.node.watch.WatchHub;

/** A client port on a free port of 127.0.0.1, backed by a fake replica without Raft. */
public final class TestPort implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(100);
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(300);

    private final FakeReplica replica = new FakeReplica();
    private final FakeMembers members = new FakeMembers(replica);
    private final WatchHub watchHub =
            WatchHub.start(replica, TimeSource.SYSTEM, PROGRESS_INTERVAL, new ThrowingHandler());
    private final ResponseMemoryPool responses;
    private final ClientPort port;

    public TestPort() throws Exception {
        this(RequestLimits.STANDARD);
    }

    public TestPort(RequestLimits limits) throws Exception {
        this(limits, AccessRules.OPEN);
    }

    TestPort(RequestLimits limits, AccessRules access) throws Exception {
        responses = new ResponseMemoryPool(limits);
        port = ClientPort.open(
                new ClientPort.Settings(
                        new ListenAddresses(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))),
                        new ListenAddresses(List.of()),
                        new ListenAddresses(List.of()),
                        limits,
                        KeepalivePolicy.STANDARD,
                        "0.0.1-test",
                        ELECTION_TIMEOUT,
                        access),
                new ClientServices(
                        replica, members, StandaloneLessor.of(replica), watchHub, responses, new ThrowingHandler()),
                RouteModule.NONE,
                TimeSource.SYSTEM);
    }

    FakeReplica replica() {
        return replica;
    }

    FakeMembers members() {
        return members;
    }

    WatchHub watches() {
        return watchHub;
    }

    /** The number of calls whose responses wait for memory. */
    public int waitingResponses() {
        return responses.waiterCount();
    }

    public InetSocketAddress address() {
        return port.addresses().getFirst();
    }

    public String url() {
        return "http://" + HOST + ":" + address().getPort();
    }

    @Override
    public void close() throws Exception {
        port.close();
        watchHub.close();
    }
}
