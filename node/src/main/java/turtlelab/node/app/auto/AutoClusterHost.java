package turtlelab.node.app.auto;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.base.Clock;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.InitialClusterFormatter;
import turtlelab.common.client.LoopbackUrls;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.membership.auto.AutoClusterKeys;
import turtlelab.node.app.auto.ServerLauncher.Server;
import turtlelab.node.app.auto.ServerLauncher.StartMode;

/**
 * A host of an automatic cluster. Like the leader's reconciler it is level-triggered: if it is a
 * member without a server, it starts one; once its member is removed, it stops the server, archives
 * the data and keeps volunteering. One thread runs it; another may stop it.
 */
public final class AutoClusterHost implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AutoClusterHost.class);
    private static final Duration MAX_POLL_INTERVAL = Duration.ofMillis(300);
    private static final int POLLS_PER_LEASE = 20;
    private static final int KEEPALIVES_PER_LEASE = 3;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(8);

    /** The member list may come from a lagging member; only the server's own notice is certain. */
    private static final int MAX_ABSENCES = 20;

    private final HostConfig config;
    private final ServerLauncher serverLauncher;
    private final HostStateFile stateFile;
    private final HostRegistration registration;
    private final Duration pause;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final CountDownLatch skipRemoval = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile List<String> endpoints;
    private @Nullable Server server;
    private String lastWarning = "";
    private int absences;

    private AutoClusterHost(HostConfig config, ServerLauncher serverLauncher, HostStateFile stateFile) {
        this.config = config;
        this.serverLauncher = serverLauncher;
        this.stateFile = stateFile;
        var share = config.lease().dividedBy(POLLS_PER_LEASE);
        this.pause = share.compareTo(MAX_POLL_INTERVAL) < 0 ? share : MAX_POLL_INTERVAL;
        this.registration = new HostRegistration(config, stateFile.hostId());
        this.endpoints = stateFile.endpoints().isEmpty() ? config.seeds() : stateFile.endpoints();
    }

    /** A host that does not run yet. */
    public static AutoClusterHost of(HostConfig config, ServerLauncher serverLauncher) throws IOException {
        return new AutoClusterHost(config, serverLauncher, HostStateFile.open(config.directory()));
    }

    /**
     * Runs until stopped, then leaves the cluster gracefully.
     *
     * @param onReady called once, when the host is a client of its cluster or its server listens
     */
    public void run(Runnable onReady) throws Exception {
        Thread.ofVirtual().name("auto-keepalive").start(this::keepAliveLoop);
        try {
            begin();
            onReady.run();
            while (!stop.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                reconcile();
            }
            leave();
        } finally {
            close(server);
            stopped.countDown();
        }
    }

    /**
     * Runs on its own thread: a server may start slowly, and the lease must not expire meanwhile.
     */
    private void keepAliveLoop() {
        try {
            var third = config.lease().dividedBy(KEEPALIVES_PER_LEASE);
            while (!stopped.await(third.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    registration.keepAlive(new RemoteKeySpace(cluster()));
                } catch (IOException | GatewayException e) {
                    LOG.debug("keepalive failed", e);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * The first host bootstraps a cluster; a host with data restarts from it, whatever else is up.
     */
    private void begin() throws Exception {
        var _ = serverLauncher.credentials(); // an unreadable certificate stops the host

        if (endpoints.isEmpty() || serverLauncher.hasData()) {
            endpoints = with(config.addresses().client(), endpoints);
        }
        if (serverLauncher.hasData()) {
            server = serverLauncher.start(new StartMode.Resuming());
        } else if (endpoints.equals(config.addresses().client())) {
            LOG.info("no seeds: {} bootstraps a cluster of one", config.name());
            server = serverLauncher.start(new StartMode.Bootstrapping());
        } else {
            LOG.info("{} is a client of the cluster at {}", config.name(), endpoints);
        }
    }

    private static List<String> with(List<String> first, List<String> rest) {
        var all = new LinkedHashSet<>(first);
        all.addAll(rest);
        return List.copyOf(all);
    }

    private void reconcile() throws Exception {
        if (server != null && server.removed().isDone()) {
            retire(server);
        }
        try {
            var cluster = cluster();
            var members = cluster.members();
            updateEndpoints(members);
            var keys = new RemoteKeySpace(cluster());
            registration.register(keys, config.server() && !hasLostData(members));
            recordBootstrap(keys, members);
            reconcileServer(members);
            warnOnChange("");
        } catch (IOException | GatewayException e) {
            warnOnChange(
                    e instanceof GatewayException error && error.isDenied()
                            ? "the cluster rejects this host; check --join-user and --client-cert-file: "
                                    + e.getMessage()
                            : "the cluster does not respond: " + e.getMessage());
        }
    }

    private GatewayCluster cluster() throws IOException {
        return clusterAt(endpoints);
    }

    private GatewayCluster clusterAt(List<String> urls) throws IOException {
        return new GatewayCluster(ClientConfig.of(urls, REQUEST_TIMEOUT).with(serverLauncher.credentials()));
    }

    /** Uses the voters as endpoints, its own first; a learner rejects linearizable reads. */
    private void updateEndpoints(List<RemoteMember> members) throws IOException, LoopbackUrlException {
        refuseLoopback(members);
        var urls = new LinkedHashSet<String>();
        var own = own(members).filter(it -> !it.learner());
        own.ifPresent(it -> urls.addAll(it.clientUrls()));
        members.stream().filter(it -> !it.learner()).forEach(it -> urls.addAll(it.clientUrls()));
        if (!urls.isEmpty()) {
            endpoints = List.copyOf(urls);
            stateFile.saveEndpoints(endpoints);
        }
    }

    /** Remote members would connect to their own machines. */
    private void refuseLoopback(List<RemoteMember> members) throws LoopbackUrlException {
        var peers = config.addresses().peer();
        var others = members.stream().flatMap(it -> it.peerUrls().stream()).toList();
        if (config.server() && LoopbackUrls.unreachableByPeers(peers, others)) {
            throw new LoopbackUrlException(
                    "cannot advertise loopback URL %s to members on other hosts; set --server-urls"
                                    .formatted(String.join(",", peers))
                            + " to a routable address");
        }
    }

    /** Only the bootstrapping host records its own nomination and the desired cluster size. */
    private void recordBootstrap(RemoteKeySpace keys, List<RemoteMember> members) throws IOException, GatewayException {
        var alone = server != null && members.size() == 1 && own(members).isPresent();
        if (alone && keys.get(AutoClusterKeys.NOMINATED + config.name()).isEmpty()) {
            var size = "" + config.idealSize();
            keys.create(AutoClusterKeys.SIZE_2016, size, 0);
            keys.put(AutoClusterKeys.NOMINATED + config.name(), String.join(",", peers()), 0);
        }
    }

    private List<String> peers() {
        return config.addresses().peer();
    }

    private Optional<RemoteMember> own(List<RemoteMember> members) {
        return members.stream()
                .filter(it -> !Collections.disjoint(it.peerUrls(), peers()))
                .findFirst();
    }

    /**
     * Whether its member has run but lost its data; it may offer again only once that is removed.
     */
    private boolean hasLostData(List<RemoteMember> members) {
        return server == null && own(members).filter(RemoteMember::started).isPresent();
    }

    private void reconcileServer(List<RemoteMember> members) throws Exception {
        var own = own(members);
        if (server != null) {
            var id = server.member();
            absences = members.stream().anyMatch(it -> it.id() == id) ? 0 : absences + 1;
            if (absences >= MAX_ABSENCES) {
                retire(server);
            }
        } else if (own.isPresent() && !own.get().started()) {
            LOG.info(
                    "{} is nominated as {}: starting its server",
                    config.name(),
                    own.get().hex());
            start(members);
        }
    }

    /** A failed start is retried until the start lease expires; then another host is nominated. */
    private void start(List<RemoteMember> members) throws Exception {
        serverLauncher.archiveData().ifPresent(path -> LOG.info("moved the old data directory to {}", path));
        var list = InitialClusterFormatter.format(members, this::isOwn, config.name());
        try {
            server = serverLauncher.start(new StartMode.Joining(list));
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            LOG.warn("the server of {} cannot start yet: {}", config.name(), e.getMessage());
        }
    }

    private boolean isOwn(RemoteMember member) {
        return !Collections.disjoint(member.peerUrls(), peers());
    }

    private void retire(Server old) throws Exception {
        if (old.removed().isDone() && !old.removed().join()) {
            throw new IllegalStateException("the server failed; see the log above");
        }
        LOG.info("{} is no longer a member: stopping its server", config.name());
        server = null;
        absences = 0;
        close(old);
        serverLauncher.archiveData().ifPresent(path -> LOG.info("moved the data directory to {}", path));
    }

    private static void close(@Nullable Server server) throws Exception {
        if (server != null) {
            server.close();
        }
    }

    /**
     * Withdraws the offer and waits for the leader to remove its member, so that no failure
     * detection is needed, and saves the others' endpoints for a later restart. The last member
     * just stops and keeps its data.
     */
    private void leave() throws Exception {
        var begin = Clock.SYSTEM.nanos();
        try {
            var keys = new RemoteKeySpace(cluster());
            registration.withdraw(keys);
            while (server != null
                    && !server.removed().isDone()
                    && refreshMembers().size() > 1
                    && Clock.SYSTEM.since(begin).compareTo(REMOVAL_TIMEOUT) < 0
                    && !skipRemoval.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.debug("waiting for member removal");
            }
            if (server != null && server.removed().isDone()) {
                retire(server);
            }
            registration.deregister(new RemoteKeySpace(clusterAt(others())));
        } catch (IOException | GatewayException e) {
            LOG.warn("could not deregister from the cluster: {}", e.getMessage());
        }
    }

    private List<RemoteMember> refreshMembers() throws Exception {
        var members = cluster().members();
        updateEndpoints(members);
        return members;
    }

    private List<String> others() {
        var others = new ArrayList<>(endpoints);
        if (server == null) {
            others.removeAll(config.addresses().client());
        }
        return others.isEmpty() ? endpoints : others;
    }

    private void warnOnChange(String warning) {
        if (!warning.equals(lastWarning)) {
            if (!warning.isEmpty()) {
                LOG.warn("{}", warning);
            }
            lastWarning = warning;
        }
    }

    /** Thrown when a loopback URL would be advertised to remote members. */
    static final class LoopbackUrlException extends Exception {
        private static final long serialVersionUID = 1;

        LoopbackUrlException(String message) {
            super(message);
        }
    }

    /** Requests a graceful shutdown without waiting for it. Thread-safe. */
    public void requestStop() {
        stop.countDown();
    }

    /** Stops waiting for member removal; the others must then detect that the host is gone. */
    public void skipRemoval() {
        skipRemoval.countDown();
    }

    public boolean skippedRemoval() {
        return skipRemoval.getCount() == 0;
    }

    /** Returns whether it has stopped within the timeout. */
    public boolean awaitStop(Duration timeout) throws InterruptedException {
        return stopped.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Shuts down gracefully, and waits until that is done. */
    @Override
    public void close() throws InterruptedException {
        requestStop();
        stopped.await();
    }
}
