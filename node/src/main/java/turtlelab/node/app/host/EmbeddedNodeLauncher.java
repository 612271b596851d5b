package turtlelab.node.app.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import turtlelab.common.client.ClientCredentials;
import turtlelab.node.app.Node;
import turtlelab.node.app.NodeConfig;
import turtlelab.node.app.ShutdownCause;
import turtlelab.node.app.auto.ServerLauncher;
import turtlelab.node.app.security.SecurityConfig;
import turtlelab.node.base.TimeSource;
import turtlelab.node.discovery.BootstrapFlags;
import turtlelab.node.discovery.BootstrapFlags.InitialList;
import turtlelab.node.discovery.DataDir;

/** A launcher that runs a host's servers as nodes in this JVM, one at a time. */
public final class EmbeddedNodeLauncher implements ServerLauncher {
    private static final String ARCHIVE_PREFIX = "removed-";

    private final NodeConfig config;
    private final TimeSource time;
    private SecurityConfig.@Nullable Loaded security;

    public EmbeddedNodeLauncher(NodeConfig config, TimeSource time) {
        this.config = config;
        this.time = time;
    }

    @Override
    public synchronized ClientCredentials credentials() throws IOException {
        if (security == null) {
            security = config.security()
                    .open(config.urls().listenClient(), config.urls().listenPeer(), time);
        }
        return security.credentials();
    }

    @Override
    public boolean hasData() throws IOException {
        try (var data = DataDir.open(config.directories().data())) {
            return data.identity().isPresent();
        }
    }

    @Override
    public Server start(StartMode mode) throws Exception {
        var node = Node.start(
                switch (mode) {
                    case StartMode.Bootstrapping _ -> bootstrapping();
                    case StartMode.Joining(var members) -> joining(members, true, "");
                    case StartMode.Resuming _ -> config;
                },
                time);
        return new Running(node);
    }

    /** Uses a random token, so that two clusters bootstrapped at one address get different IDs. */
    private NodeConfig bootstrapping() {
        var urls = config.bootstrap().advertisedPeerUrls().texts();
        var list = urls.stream().map(url -> config.name() + "=" + url).collect(Collectors.joining(","));
        return joining(list, false, UUID.randomUUID().toString());
    }

    private NodeConfig joining(String members, boolean existing, String token) {
        var flags = config.bootstrap();
        return config.with(new BootstrapFlags(
                flags.name(), flags.advertisedPeerUrls(), new InitialList(members, token), existing));
    }

    private record Running(Node node) implements Server {
        @Override
        public CompletableFuture<Boolean> removed() {
            return node.shutdownReason().thenApply(reason -> reason == ShutdownCause.Reason.REMOVED);
        }

        @Override
        public long member() {
            return node.replica().self().value();
        }

        @Override
        public void close() throws Exception {
            node.close();
        }
    }

    /** Keeps only the most recently removed member's data, for inspection. */
    @Override
    public Optional<String> archiveData() throws IOException {
        var directory = config.directories().data();
        var member = directory.resolve("member");
        if (!Files.exists(member)) {
            return Optional.empty();
        }
        var identity = identity();
        if (identity.isEmpty()) {
            delete(member);
            return Optional.empty();
        }
        for (var old : archives(directory)) {
            delete(old);
        }
        var target = directory.resolve(ARCHIVE_PREFIX + identity.get());
        Files.move(member, target);
        return Optional.of(target.toString());
    }

    private Optional<String> identity() throws IOException {
        try (var data = DataDir.open(config.directories().data())) {
            return data.identity().map(it -> it.member().hex());
        }
    }

    private static List<Path> archives(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return files.filter(it -> it.getFileName().toString().startsWith(ARCHIVE_PREFIX))
                    .toList();
        }
    }

    private static void delete(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
