package turtlelab.node.soak.cluster;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import turtlelab.api.ClusterGrpc;
import turtlelab.api.KVGrpc;
import turtlelab.api.LeaseGrpc;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.node.app.TestNode;

/** A member of the soak cluster: its restartable process, its files and its client channel. */
public final class SoakMember implements AutoCloseable {
    /**
     * The installed program in the working directory, with half the heap to reach limits sooner.
     */
    private static final String PROGRAM = "node/bin/turtled";

    private static final Map<String, String> ENVIRONMENT = Map.of("TURTLED_HEAP", "128m");

    private static final int CALL_SECONDS = 2;
    private static final int CHANGE_SECONDS = 10;
    private static final int MAINTENANCE_SECONDS = TestTimeouts.seconds(60);
    private static final int MAX_RESPONSE_BYTES = 64 << 20;
    private static final int LAST_LINES = 15;

    private final TestNode node;
    private final Path log;
    private final List<String> command = new ArrayList<>();
    private final ManagedChannel channel;
    private volatile @Nullable ServerProcess process;

    /**
     * A member that does not run yet.
     *
     * @param cluster the initial cluster with this member in it
     * @param state new or existing
     */
    SoakMember(TestNode node, Path log, String cluster, String state) {
        this.node = node;
        this.log = log;
        command.add(PROGRAM);
        command.addAll(node.flags(cluster));
        command.add("--initial-cluster-state=" + state);
        if (node.name().equals("n3")) {
            // As the leader, this member catches followers up by snapshot; the others use the log.
            command.add("--snapshot-count=500");
        }
        this.channel = NettyChannelBuilder.forAddress(node.host(), 2379)
                .usePlaintext()
                .maxInboundMessageSize(MAX_RESPONSE_BYTES)
                .build();
    }

    public String name() {
        return node.name();
    }

    public TestNode node() {
        return node;
    }

    public KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel).withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS);
    }

    public LeaseGrpc.LeaseBlockingStub leases() {
        return LeaseGrpc.newBlockingStub(channel).withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS);
    }

    /** Membership changes wait for an election, and for the port of a member that just started. */
    public ClusterGrpc.ClusterBlockingStub cluster() {
        return ClusterGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(CHANGE_SECONDS, TimeUnit.SECONDS);
    }

    /** Keepalives, which are a stream. */
    public LeaseGrpc.LeaseStub streams() {
        return LeaseGrpc.newStub(channel).withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS);
    }

    /** Snapshots, defragmentations and checksums take their time. */
    public MaintenanceGrpc.MaintenanceBlockingStub maintenance() {
        return MaintenanceGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(MAINTENANCE_SECONDS, TimeUnit.SECONDS);
    }

    public long v2Index() throws IOException, InterruptedException {
        return Long.parseLong(node.header("/v2/keys/", "X-Etcd-Index").orElse("0"));
    }

    /** Whether it was started and not stopped since. The only thread-safe method. */
    public boolean isUp() {
        return process != null;
    }

    /** Starts it, unless it runs. */
    void start() throws IOException {
        if (process == null) {
            process = ServerProcess.start(log, ENVIRONMENT, command);
        }
    }

    /** SIGKILL; returns when it is gone. */
    public void kill() throws InterruptedException {
        var running = process;
        process = null;
        if (running != null) {
            running.close();
        }
    }

    /** Sends SIGTERM and waits for the exit. */
    public void terminate(int seconds) throws SoakViolationException, InterruptedException {
        var running = process;
        if (running == null) {
            return;
        }
        running.stop();
        for (int i = 0; i < seconds * 100 && running.isAlive(); i++) {
            TimeUnit.MILLISECONDS.sleep(10);
        }
        if (running.isAlive()) {
            throw new SoakViolationException(
                    name() + " runs " + seconds + " s after SIGTERM; end of its log:\n" + logTail());
        }
        process = null;
    }

    /** SIGSTOP, and SIGCONT a moment later. */
    public void pause(int millis) throws IOException, InterruptedException {
        var running = process;
        if (running != null) {
            running.pause();
            TimeUnit.MILLISECONDS.sleep(millis);
            running.resume();
        }
    }

    /**
     * Whether it serves and its channel is connected.
     *
     * @throws SoakViolationException if its process exited unexpectedly
     */
    boolean isHealthy() throws SoakViolationException {
        var running = process;
        if (running == null || !running.isAlive()) {
            throw new SoakViolationException(name() + " exited unexpectedly; end of its log:\n" + logTail());
        }
        return node.healthy() && isConnected();
    }

    private boolean isConnected() {
        boolean connected = channel.getState(true) == ConnectivityState.READY;
        if (!connected) {
            channel.resetConnectBackoff();
        }
        return connected;
    }

    /** Its health response. */
    String health() throws InterruptedException {
        try {
            return node.fetch("/health");
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** The last lines of its log. */
    public String logTail() {
        try {
            var lines = Files.readAllLines(log);
            return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Stops it permanently and deletes its data. */
    public void wipe() throws IOException, InterruptedException {
        kill();
        if (!Files.exists(node.directory())) {
            return;
        }
        try (var files = Files.walk(node.directory())) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Override
    public void close() throws InterruptedException {
        channel.shutdownNow();
        kill();
    }
}
