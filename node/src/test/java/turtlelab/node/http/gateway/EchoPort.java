package turtlelab.node.http.gateway;

import io.javalin.http.HandlerType;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.base.Closer;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.TimeSource;
import turtlelab.node.grpc.KeepalivePolicy;
import turtlelab.node.grpc.RequestLimits;
import turtlelab.node.grpc.ResponseMemoryPool;
import turtlelab.node.grpc.V3Api;
import turtlelab.node.grpc.admission.AdmissionConfig;
import turtlelab.node.grpc.server.RpcServer;
import turtlelab.node.grpc.stream.SendBudget;
import turtlelab.node.listener.ConnectionMux;
import turtlelab.node.listener.ListenAddresses;
import turtlelab.node.listener.PortConfig;
import turtlelab.node.listener.ProtocolMatcher;
import turtlelab.node.listener.ProtocolRoute;
import turtlelab.node.replica.ThrowingHandler;

/** A client port that serves {@link EchoRpc} and nothing else. */
final class EchoPort implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(12);
    private static final int WAIT_MILLIS = TestTimeouts.millis(20_000);

    final EchoRpc echo = new EchoRpc();
    private final ConnectionMux front;
    private final Closer opened;

    EchoPort() throws Exception {
        try (var opening = new Closer()) {
            var responses = new ResponseMemoryPool(RequestLimits.STANDARD);
            var api = new V3Api(List.of(), List.of(echo.rpc()), new SendBudget(HeapShares.SEND_BUFFERS), responses);
            var limits = RequestLimits.STANDARD;
            var rpc = opening.add(RpcServer.start(
                    api, echo.replica, AdmissionConfig.of(limits, new ThrowingHandler()), KeepalivePolicy.STANDARD));
            var gateway = new JsonGateway(api, limits, TIMEOUT, List.of(HandlerType.GET, HandlerType.POST));
            var addresses = List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            front = opening.add(ConnectionMux.open(
                    new PortConfig("echo", new ListenAddresses(addresses), TimeSource.SYSTEM),
                    List.of(new ProtocolRoute(ProtocolMatcher.HTTP2, rpc.receiver())),
                    config -> {
                        gateway.addTo(config.routes);
                        gateway.addTo(config.jetty);
                    }));
            opened = opening.keep();
        }
    }

    int port() {
        return front.addresses().getFirst().getPort();
    }

    String host() {
        return HOST;
    }

    Socket connect() throws Exception {
        var socket = new Socket(InetAddress.getLoopbackAddress(), port());
        socket.setSoTimeout(WAIT_MILLIS);
        return socket;
    }

    @Override
    public void close() throws Exception {
        opened.close();
    }
}
