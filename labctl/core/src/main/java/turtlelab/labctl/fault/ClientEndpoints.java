package turtlelab.labctl.fault;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import turtlelab.common.base.Deadline;
import turtlelab.common.text.AtomicFile;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.lab.LiveLab;

/**
 * The named clients of a lab. Each has its own endpoint for every node, which the fault daemon
 * relays, so that a fault can affect one client alone.
 */
public record ClientEndpoints(LiveLab lab) {
    public static final int MAX_CLIENTS = 64;

    private static final JsonMapper JSON = new JsonMapper();

    /** Below the ephemeral ports, so that no connection takes one while its node is down. */
    private static final int FIRST_PORT = 24_000;

    private static final int PORTS = 8_000;
    private static final int PROBE_TIMEOUT_MILLIS = 200;

    /** The port at which a client reaches a node. */
    public record Endpoint(String client, String node, int port) {}

    /** Whether a client can have this name in the lab. */
    public boolean isValidName(String name) {
        return name.matches("[a-z][a-z0-9-]{0,62}")
                && !FaultSpec.isKeyword(name)
                && lab.spec().nodes().stream().noneMatch(it -> it.name().equals(name));
    }

    public List<String> names() {
        return all().stream().map(Endpoint::client).distinct().toList();
    }

    public List<Endpoint> all() {
        try {
            return List.of(JSON.readValue(Files.readAllBytes(file()), Endpoint[].class));
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw new LabException(
                    LabException.Kind.CONFIGURATION,
                    file() + " cannot be read: remove it, and name the clients again",
                    e);
        }
    }

    /**
     * Gives the client the endpoints that it lacks, and returns once they are open.
     *
     * @return its URLs in the order of the nodes, separated by commas
     */
    public String open(String client) throws InterruptedException {
        if (!isValidName(client)) {
            throw LabException.invalid(("'%s' cannot name a client:"
                            + " use lower-case letters, digits and dashes, and no name of a node, role or option")
                    .formatted(client));
        }
        var own = new LinkedHashMap<NodeSpec, InetSocketAddress>();
        try (var _ = FaultLock.acquire(lab)) {
            if (!names().contains(client) && names().size() >= MAX_CLIENTS) {
                throw LabException.refused(
                        "a lab has at most %d named clients: use one of them".formatted(MAX_CLIENTS));
            }
            var all = new ArrayList<>(all());
            for (var node : lab.spec().nodes()) {
                own.put(node, address(node, assign(client, node, all)));
            }
            write(all);
        }
        lab.faultDaemon().ensureRunning();
        awaitOpen(own);
        return own.values().stream().map(this::toUrl).collect(Collectors.joining(","));
    }

    private String toUrl(InetSocketAddress address) {
        return "%s://%s:%d".formatted(lab.spec().tls() ? "https" : "http", address.getHostString(), address.getPort());
    }

    /** The client's own URLs, by those that the nodes advertise. */
    public Map<String, String> mapAdvertisedUrls(String client) {
        var urls = new HashMap<String, String>();
        for (var endpoint : all()) {
            for (var node : lab.spec().nodes()) {
                if (endpoint.client().equals(client) && endpoint.node().equals(node.name())) {
                    urls.put(lab.urls(node).client(), toUrl(address(node, endpoint.port())));
                }
            }
        }
        return urls;
    }

    /** Closes the endpoints of these clients. */
    public void close(Collection<String> clients) throws InterruptedException {
        try (var _ = FaultLock.acquire(lab)) {
            write(all().stream().filter(it -> !clients.contains(it.client())).toList());
            clients.forEach(it -> FileTree.remove(usedMarker(it)));
        }
    }

    /** Closes the endpoints of the nodes that have left the lab. */
    public void closeOrphans() throws InterruptedException {
        Predicate<Endpoint> isOfLab = it -> lab.spec().nodeNames().contains(it.node());
        if (!all().stream().allMatch(isOfLab)) {
            try (var _ = FaultLock.acquire(lab)) {
                write(all().stream().filter(isOfLab).toList());
            }
        }
    }

    /** Whether anything has been sent to an endpoint of this client. */
    public boolean wasUsed(String client) {
        return Files.exists(usedMarker(client));
    }

    /** Records that for other processes. */
    public void markUsed(String client) {
        try {
            if (!wasUsed(client)) {
                Files.write(usedMarker(client), new byte[0]);
            }
        } catch (IOException _) { // the relay must keep working, and the next connection tries again
            return;
        }
    }

    private Path usedMarker(String client) {
        return lab.faultDaemon().path().resolve("client-" + client + ".used");
    }

    private int assign(String client, NodeSpec node, List<Endpoint> all) {
        for (var it : all) {
            if (it.client().equals(client) && it.node().equals(node.name())) {
                return it.port();
            }
        }
        int port = ThreadLocalRandom.current()
                .ints(PORTS, FIRST_PORT, FIRST_PORT + PORTS)
                .filter(it -> all.stream().noneMatch(other -> other.port() == it) && isFree(address(node, it)))
                .findFirst()
                .orElseThrow(() -> LabException.unavailable("no port is free for a client: see `labctl doctor`"));
        all.add(new Endpoint(client, node.name(), port));
        return port;
    }

    private void awaitOpen(Map<NodeSpec, InetSocketAddress> own) throws InterruptedException {
        var deadline = Deadline.in(lab.driver().requestTimeout().multipliedBy(15), lab.time());
        for (var it : own.entrySet()) {
            if (!deadline.await(
                    Duration.ofMillis(20), () -> listens(it.getValue()) || !listens(upstream(it.getKey())))) {
                throw LabException.unavailable("the lab's fault daemon does not open the client's endpoints: see "
                        + lab.faultDaemon().log());
            }
        }
    }

    /** The address of an endpoint: on loopback, and in the node's certificate. */
    public InetSocketAddress address(NodeSpec node, int port) {
        var host = upstream(node).getHostString();
        return new InetSocketAddress(host.startsWith("127.") ? host : "127.0.0.1", port);
    }

    /** The node's own client address. */
    public InetSocketAddress upstream(NodeSpec node) {
        var url = URI.create(lab.endpoint(node));
        return new InetSocketAddress(url.getHost(), url.getPort());
    }

    /** Whether a connection to this address is accepted. */
    public static boolean listens(InetSocketAddress address) {
        try (var probe = new Socket()) {
            probe.connect(address, PROBE_TIMEOUT_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean isFree(InetSocketAddress address) {
        try (var socket = new ServerSocket()) {
            socket.bind(address);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** Replaces all endpoints; the fault daemon follows. */
    public void write(List<Endpoint> all) {
        try {
            AtomicFile.write(file(), JSON.writeValueAsString(all));
            lab.faultDaemon().wake();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path file() {
        return lab.faultDaemon().path().resolve("clients.json");
    }
}
