package turtlelab.etcdctl;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import turtlelab.common.base.TestFork;
import turtlelab.etcdctl.fixture.EtcdProcess;

/** A fresh etcd of one member, on free ports of a loopback address. */
public record SingleEtcd(EtcdProcess process, String url) implements AutoCloseable {

    static final Path PROGRAM = Path.of("/usr/bin/etcd");
    public static final Path ETCDCTL = Path.of("/usr/bin/etcdctl");
    public static final String HOST = "127.9.1." + TestFork.number();

    private static final Set<Integer> NAMED = ConcurrentHashMap.newKeySet();

    public static boolean isInstalled() {
        return Files.isExecutable(PROGRAM) && Files.isExecutable(ETCDCTL);
    }

    public static SingleEtcd start(Path folder) throws InterruptedException {
        var url = freeUrl();
        var peerUrl = freeUrl();
        var command =
                List.of(
                        PROGRAM.toString(),
                        "--name=one",
                        "--enable-v2",
                        "--data-dir=" + folder.resolve("data"),
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--listen-peer-urls=" + peerUrl,
                        "--initial-advertise-peer-urls=" + peerUrl,
                        "--initial-cluster=one=" + peerUrl);
        var log = folder.resolve("etcd.log");
        var etcd = new SingleEtcd(EtcdProcess.run(command, Map.of(), log, HOST), url);
        if (!EtcdProcess.isHealthyWithin(30, url)) {
            etcd.close();
            throw new IllegalStateException("etcd does not get healthy: " + etcd.process.output());
        }
        return etcd;
    }

    /** Returns a URL not handed out before, since an earlier one may not be bound yet. */
    public static String freeUrl() {
        return Stream.generate(SingleEtcd::freePort)
                .limit(100)
                .filter(NAMED::add)
                .map(port -> "http://" + HOST + ":" + port)
                .findFirst()
                .orElseThrow();
    }

    private static int freePort() {
        try (var socket = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
