package turtlelab.features.etcdctl;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.ctl.RealEtcd;
import turtlelab.ctl.stage.EtcdProcess;
import turtlelab.ctl.wire.NoReply;
import turtlelab.ctl.wire.Request;
import turtlelab.ctl.wire.Wire;
import turtlelab.features.stage.Built;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;
import turtlelab.join.tls.Tls;

/**
 * A fresh single-member turtled on free loopback ports.
 */
record OwnNode(EtcdProcess process, String url) implements AutoCloseable {

    /**
 * A fresh node's start-up uses three indexes of the v2 store.
 */
    private static final long FRESH = 3;

    static OwnNode start(Path folder) throws InterruptedException {
        var url = RealEtcd.freeUrl();
        var peerUrl = RealEtcd.freeUrl();
        var command =
                List.of(
                        Built.program("node/bin/turtled").toString(),
                        "--name=one",
                        "--bcrypt-cost=4",
                        "--data-dir=" + folder.resolve("data"),
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--listen-peer-urls=" + peerUrl,
                        "--initial-advertise-peer-urls=" + peerUrl,
                        "--initial-cluster=one=" + peerUrl);
        var log = folder.resolve("turtled.log");
        var node = new OwnNode(EtcdProcess.run(command, Map.of(), log, RealEtcd.HOST), url);
        var deadline = Deadline.in(Duration.ofMinutes(3), Clock.SYSTEM);
        if (!deadline.await(Duration.ofMillis(50), node::isFresh)) {
            node.close();
            throw new IllegalStateException("no fresh node: " + node.process.output());
        }
        return node;
    }

    private boolean isFresh() {
        try {
            var wire = new Wire(Duration.ofSeconds(5), Optional.empty(), Tls.NONE);
            return wire.ask(url, Request.get("/v2/keys/")).index() == FRESH;
        } catch (NoReply _) { // not yet
            return false;
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
