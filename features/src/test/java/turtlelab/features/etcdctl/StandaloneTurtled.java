package turtlelab.features.etcdctl;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.tls.Tls;
import turtlelab.etcdctl.SingleEtcd;
import turtlelab.etcdctl.fixture.EtcdProcess;
import turtlelab.etcdctl.http.HttpTransport;
import turtlelab.etcdctl.http.NoReplyException;
import turtlelab.etcdctl.http.V2HttpRequest;
import turtlelab.features.fixture.BuiltPrograms;

/** A fresh single-member turtled on free loopback ports. */
record StandaloneTurtled(EtcdProcess process, String url) implements AutoCloseable {

    /** A fresh node's start-up uses three indexes of the v2 store. */
    private static final long INITIAL_INDEX = 3;

    static StandaloneTurtled start(Path folder) throws InterruptedException {
        var url = SingleEtcd.freeUrl();
        var peerUrl = SingleEtcd.freeUrl();
        var command =
                List.of(
                        BuiltPrograms.program("node/bin/turtled").toString(),
                        "--name=one",
                        "--bcrypt-cost=4",
                        "--data-dir=" + folder.resolve("data"),
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--listen-peer-urls=" + peerUrl,
                        "--initial-advertise-peer-urls=" + peerUrl,
                        "--initial-cluster=one=" + peerUrl);
        var log = folder.resolve("turtled.log");
        var node =
                new StandaloneTurtled(
                        EtcdProcess.run(command, Map.of(), log, SingleEtcd.HOST), url);
        var deadline = Deadline.in(Duration.ofMinutes(3), Clock.SYSTEM);
        if (!deadline.await(Duration.ofMillis(50), node::isFresh)) {
            node.close();
            throw new IllegalStateException("no fresh node: " + node.process.output());
        }
        return node;
    }

    private boolean isFresh() {
        try {
            var httpTransport =
                    new HttpTransport(Duration.ofSeconds(5), Optional.empty(), Tls.NONE);
            return httpTransport.execute(url, V2HttpRequest.get("/v2/keys/")).index()
                    == INITIAL_INDEX;
        } catch (NoReplyException _) { // not yet
            return false;
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
