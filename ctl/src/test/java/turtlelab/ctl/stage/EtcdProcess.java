package turtlelab.ctl.stage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;
import turtlelab.join.base.SimpleHttp;
import turtlelab.join.base.Json;

/**
 * A real etcd on the default ports of a loopback address, configured by flags.
 */
public final class EtcdProcess implements AutoCloseable {

    private static final Path PROGRAM = Path.of("/usr/bin/etcd");

    private final Process process;
    private final Path log;
    private final String host;

    private EtcdProcess(Process process, Path log, String host) {
        this.process = process;
        this.log = log;
        this.host = host;
    }

    public static boolean isInstalled() {
        return Files.isExecutable(PROGRAM);
    }

    /** Starts one; does not wait for anything. */
    public static EtcdProcess start(Path folder, String name, String host, String... more) {
        var client = "http://" + host + ":2379";
        var peer = "http://" + host + ":2380";
        var command =
                new ArrayList<>(
                        List.of(
                                PROGRAM.toString(),
                                "--enable-v2",
                                "--name=" + name,
                                "--data-dir=" + folder.resolve(name + ".etcd"),
                                "--listen-client-urls=" + client,
                                "--listen-peer-urls=" + peer,
                                "--advertise-client-urls=" + client));
        command.addAll(List.of(more));
        if (command.stream().noneMatch(it -> it.contains("initial-advertise-peer-urls"))) {
            command.add("--initial-advertise-peer-urls=" + peer);
        }
        return run(command, Map.of(), folder.resolve(name + ".log"), host);
    }

    /** Starts any command that becomes a node on this address. */
    public static EtcdProcess run(
            List<String> command, Map<String, String> environment, Path log, String host) {
        try {
            var builder = new ProcessBuilder(command).redirectErrorStream(true);
            builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
            builder.environment().keySet().removeIf(it -> it.startsWith("ETCD"));
            builder.environment().putAll(environment);
            return new EtcdProcess(builder.start(), log, host);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String clientUrl() {
        return "http://" + host + ":2379";
    }

    /** Whether it serves within so many seconds. */
    public boolean isHealthyWithin(int seconds) throws InterruptedException {
        return isHealthyWithin(seconds, clientUrl());
    }

    /** Whether a node at this URL serves within so many seconds. */
    public static boolean isHealthyWithin(int seconds, String url) throws InterruptedException {
        return Deadline.in(Duration.ofSeconds(seconds), Clock.SYSTEM)
                .await(Duration.ofMillis(50), () -> isHealthy(url));
    }

    private static boolean isHealthy(String url) {
        try {
            var reply = SimpleHttp.send(SimpleHttp.Request.get(url + "/health"), Duration.ofSeconds(2));
            return Json.read(reply.body()).path("health").asBoolean(false);
        } catch (IOException _) { // not yet
            return false;
        }
    }

    /** The exit code; fails when it still runs after so many seconds. */
    public int exitWithin(int seconds) throws InterruptedException {
        if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
            throw new AssertionError("still running: " + output());
        }
        return process.exitValue();
    }

    public String output() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
        try {
            process.waitFor(10, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
