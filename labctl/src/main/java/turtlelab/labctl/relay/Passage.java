package turtlelab.labctl.relay;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One client's connection through the relay.
 */
final class Passage {

    private static final int CONNECT_MILLIS = 2_000;

    /**
 * A short wait: what a client sends after the node has closed its side no longer matters.
 */
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);

    private final SocketChannel caller;
    private final SocketChannel node;
    private final Supplier<Link> finder;
    private @Nullable Link link;

    Passage(SocketChannel caller, Supplier<Link> finder) throws IOException {
        this.caller = caller;
        this.finder = finder;
        this.node = SocketChannel.open(StandardProtocolFamily.INET);
    }

    /**
 * The link from the client to the node.
 */
    synchronized Link link() {
        if (link == null) {
            link = finder.get();
        }
        return link;
    }

    /**
 * Relays until the connection closes; returns false if the upstream refused it.
 */
    boolean serve(InetSocketAddress behind, Sky sky, Gate gate) {
        try (caller;
                node) {
            caller.socket().setTcpNoDelay(true);
            node.socket().setTcpNoDelay(true);
            node.socket().connect(behind, CONNECT_MILLIS);
            var pump = new Pump(caller, node, this::link, sky);
            var tap = new Tap(pump, this::link, gate);
            var there =
                    Thread.ofPlatform().daemon().name("relay-upstream").start(() -> pump(pump, tap));
            pumpBack(sky, gate.lookout(), tap);
            there.join(LAST_WORDS);
            return true;
        } catch (IOException | InterruptedException e) { // both sides see the connection close
            return !(e instanceof ConnectException);
        }
    }

    /**
 * Pumps from node to client. In this direction etcd sends messages, but turtled does not.
 */
    private void pumpBack(Sky sky, Lookout lookout, Tap there)
            throws IOException, InterruptedException {
        Supplier<Link> back = () -> link().back();
        var pump = new Pump(node, caller, back, sky);
        var meter = lookout.meter(back);
        try {
            pump.run(
                    bytes -> {
                        if (lookout.isWatched() && there.isForeign()) {
                            meter.count(bytes.remaining());
                        }
                        pump.pass(bytes);
                    });
        } finally {
            lookout.forget(meter);
        }
    }

    private void pump(Pump pump, Tap tap) {
        try {
            pump.run(tap);
        } catch (IOException | InterruptedException _) {
            reset();
        }
    }

    /**
 * Resets the connection; bytes in flight are lost.
 */
    void reset() {
        try (caller;
                node) {
            caller.socket().setSoLinger(true, 0);
        } catch (IOException _) { // already closed
            return;
        }
    }
}
