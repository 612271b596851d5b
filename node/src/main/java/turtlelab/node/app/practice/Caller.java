package turtlelab.node.app.practice;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import turtlelab.node.grpc.practice.Practice;

/**
 * The client of the AOT training run. It has its own process, because a node needs no client classes, and every class in the cache costs time at every start.
 */
public final class Caller {
    private static final Duration GRPC = Duration.ofSeconds(30);
    private static final int GRPC_CALLS = 100;
    private static final Duration LONGEST = Duration.ofMinutes(3);

    private Caller() {}

    /**
 * Which requests to send.
 */
    public enum Part {
        /** Until the first node is healthy. */
        HEALTH,
        /**
 * Every kind of request, once.
 */
        EACH
    }

    /**
 * Sends requests to the nodes at these URLs; fails on an error response.
 */
    public static void call(Part part, List<String> urls) throws IOException, InterruptedException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var words =
                new ArrayList<>(
                        List.of(
                                java,
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "--enable-native-access=ALL-UNNAMED",
                                "--sun-misc-unsafe-memory-access=allow",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Caller.class.getName(),
                                part.name()));
        words.addAll(urls);
        var caller = new ProcessBuilder(words).inheritIO().start();
        try {
            if (!caller.waitFor(LONGEST.toSeconds(), TimeUnit.SECONDS)) {
                throw new IOException("the training client did not finish within " + LONGEST);
            }
            if (caller.exitValue() != 0) {
                throw new IOException("the training client exited with status " + caller.exitValue());
            }
        } finally {
            caller.destroyForcibly();
        }
    }

    /**
 * The arguments are the scope, then client URLs. Exits with 0 if all requests succeeded.
 */
    public static void main(String[] args) throws Exception {
        var words = List.of(args);
        var urls = words.subList(1, words.size());
        var addresses = urls.stream().map(Caller::address).toList();
        try (var http = new HttpPractice(urls)) {
            http.awaitHealth();
            switch (Part.valueOf(words.getFirst())) {
                case HEALTH -> {}
                case EACH -> {
                    http.eachKind();
                    Practice.run(addresses, GRPC_CALLS, GRPC);
                }
            }
        }
    }

    private static InetSocketAddress address(String url) {
        var uri = URI.create(url);
        return new InetSocketAddress(uri.getHost(), uri.getPort());
    }
}
