package turtlelab.node.app.aot;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import turtlelab.node.grpc.aot.TrainingLoad;

/**
 * The client of the AOT training run. It has its own process, because a node needs no client
 * classes, and every class in the cache costs time at every start.
 */
public final class TrainingClient {
    private static final Duration GRPC_TIMEOUT = Duration.ofSeconds(30);
    private static final int GRPC_CALLS = 100;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private TrainingClient() {}

    /** Which requests to send. */
    public enum Scope {
        /** Until the first node is healthy. */
        HEALTH,
        /** Every kind of request, once. */
        EACH
    }

    /** Sends requests to the nodes at these URLs; fails on an error response. */
    public static void call(Scope scope, List<String> urls) throws IOException, InterruptedException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var argv = new ArrayList<>(List.of(
                java,
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                System.getProperty("java.class.path"),
                TrainingClient.class.getName(),
                scope.name()));
        argv.addAll(urls);
        var process = new ProcessBuilder(argv).inheritIO().start();
        try {
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new IOException("the training client did not finish within " + TIMEOUT);
            }
            if (process.exitValue() != 0) {
                throw new IOException("the training client exited with status " + process.exitValue());
            }
        } finally {
            process.destroyForcibly();
        }
    }

    /** The arguments are the scope, then client URLs. Exits with 0 if all requests succeeded. */
    public static void main(String[] args) throws Exception {
        var argv = List.of(args);
        var urls = argv.subList(1, argv.size());
        var addresses = urls.stream().map(TrainingClient::address).toList();
        try (var http = new HttpTraining(urls)) {
            http.awaitHealth();
            switch (Scope.valueOf(argv.getFirst())) {
                case HEALTH -> {}
                case EACH -> {
                    http.sendAll();
                    TrainingLoad.run(addresses, GRPC_CALLS, GRPC_TIMEOUT);
                }
            }
        }
    }

    private static InetSocketAddress address(String url) {
        var uri = URI.create(url);
        return new InetSocketAddress(uri.getHost(), uri.getPort());
    }
}
