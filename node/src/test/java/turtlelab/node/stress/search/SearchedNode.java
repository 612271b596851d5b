package turtlelab.node.stress.search;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import turtlelab.api.AuthEnableRequest;
import turtlelab.api.AuthGrpc;
import turtlelab.api.AuthUserAddRequest;
import turtlelab.api.AuthUserGrantRoleRequest;
import turtlelab.api.AuthenticateRequest;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.grpc.GrpcChannels;
import turtlelab.common.fixture.BuiltPrograms;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.tls.TestCa;
import turtlelab.node.app.TestNode;

/** A node with a small heap in a process of its own, which can be paused and restarted. */
final class SearchedNode implements AutoCloseable {
    static final AuthenticateRequest LOGIN = AuthenticateRequest.newBuilder()
            .setName("root")
            .setPassword("secret")
            .build();

    private final Path directory;
    private final TestNode node;
    private final List<String> command;
    private final Optional<SSLContext> tls;
    private final ManagedChannel channel;
    private ServerProcess process;
    private volatile String token = "";

    /** Starts a node. With TLS it also serves plain text, which is much faster for storing the data. */
    SearchedNode(TestNode node, boolean hasTls, List<String> flags) {
        this.directory = node.directory().getParent();
        this.node = node;
        var other = System.getProperty("search.program");
        command = new ArrayList<>(flags);
        command.addFirst(
                other == null ? BuiltPrograms.program("node/bin/turtled").toString() : other);
        command.add("--bcrypt-cost=4");
        var moreUrls = hasTls ? ",https://" + node.host() + ":2379,unixs://" : ",unix://";
        command.add("--listen-client-urls=" + node.clientUrl() + moreUrls + socket());
        if (hasTls) {
            var files = new TestCa(directory.resolve("certs")).issue("", node.host());
            command.addAll(List.of("--cert-file=" + files.certificate(), "--key-file=" + files.key()));
            tls = Optional.of(files.read().context());
        } else {
            tls = Optional.empty();
        }
        process = startProcess();
        channel = NettyChannelBuilder.forAddress(node.host(), 2379)
                .usePlaintext()
                .flowControlWindow(1 << 20)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
    }

    private ServerProcess startProcess() {
        var environment = Map.of("TURTLED_HEAP", System.getProperty("search.heap", "96m"), "TURTLED_JIT", "c1");
        return ServerProcess.start(directory.resolve(node.name() + ".log"), environment, command);
    }

    private Path socket() {
        return directory.resolve(node.name() + ".sock");
    }

    ServerProcess process() {
        return process;
    }

    /** Kills the node if it runs, starts it again, and logs in if that is needed. */
    void restart() {
        process.close();
        process = startProcess();
        if (!token.isEmpty()) {
            token = "";
            logIn();
        }
    }

    void enableAuthentication() {
        var auth = AuthGrpc.newBlockingStub(channel());
        var _ = auth.userAdd(AuthUserAddRequest.newBuilder()
                .setName("root")
                .setPassword(LOGIN.getPassword())
                .build());
        var _ = auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                .setUser("root")
                .setRole("root")
                .build());
        var _ = auth.authEnable(AuthEnableRequest.getDefaultInstance());
        logIn();
    }

    private void logIn() {
        token = await(
                "root is logged in",
                () -> AuthGrpc.newBlockingStub(channel()).authenticate(LOGIN).getToken(),
                it -> !it.isEmpty());
    }

    String clientUrl() {
        return node.clientUrl();
    }

    ClientConnector connector() {
        return new ClientConnector(
                new InetSocketAddress(InetAddress.ofLiteral(node.host()), 2379),
                UnixDomainSocketAddress.of(socket()),
                tls,
                token);
    }

    /** The connection of the well-behaved clients, with the deadline of one call. */
    Channel channel() {
        channel.resetConnectBackoff();
        return GrpcChannels.withDeadline(streamChannel(), Deadline.after(TestTimeouts.seconds(120), TimeUnit.SECONDS));
    }

    Channel streamChannel() {
        var headers = new Metadata();
        if (!token.isEmpty()) {
            headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        }
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Reads the applied index from the metrics, which need no login. */
    long appliedIndex() throws IOException, InterruptedException {
        return node.metric("etcd_server_proposals_applied_total");
    }

    /** Waits for a value, but fails at once if the process ends. */
    <T> T await(String what, Callable<T> read, Predicate<T> expected) {
        return eventually(
                what,
                () -> {
                    assertAlive();
                    return read.call();
                },
                expected);
    }

    void assertAlive() {
        assertThat(process.isAlive()).as("the node is alive").isTrue();
    }

    boolean hasRefusedConnections() {
        return log().contains("too many connections");
    }

    String log() {
        return process.output();
    }

    /** The size of the reachable objects in MiB, after a full garbage collection. */
    long measureLiveHeap() throws IOException, InterruptedException {
        var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        var command = List.of(jcmd, String.valueOf(process.pid()), "GC.class_histogram");
        try (var histogram = ServerProcess.start(Files.createTempFile(directory, "heap", ".txt"), Map.of(), command)) {
            histogram.exitWithin(60);
            var text = histogram.output().strip();
            return Long.parseLong(text.substring(text.lastIndexOf(' ') + 1)) >> 20;
        }
    }

    /** Kills the node. */
    @Override
    public void close() {
        channel.shutdownNow();
        process.close();
    }
}
