package turtlelab.labctl.relay;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Listens at a node's port in its place, and passes every connection on to where it really is. */
public final class Relay implements AutoCloseable {

    private static final int MOST_CONNECTIONS = 512;

    private final ServerSocketChannel door;
    private final InetSocketAddress behind;
    private final Function<InetSocketAddress, Link> links;
    private final Sky sky;
    private final Gate gate;
    private final Set<Passage> passages = ConcurrentHashMap.newKeySet();

    /**
     * Serves from now on.
     *
     * @param door is bound
     * @param links tells by a caller's address which link his connection is of
     */
    public Relay(
            ServerSocketChannel door,
            InetSocketAddress behind,
            Function<InetSocketAddress, Link> links,
            Sky sky,
            Gate gate) {
        this.door = door;
        this.behind = behind;
        this.links = links;
        this.sky = sky;
        this.gate = gate;
        Thread.ofPlatform().daemon().name("relay-door").start(this::acceptAll);
    }

    /** False when it has failed, or its node is gone. */
    public boolean isOpen() {
        return door.isOpen();
    }

    private void acceptAll() {
        try (door) {
            while (true) {
                admit(door.accept());
            }
        } catch (IOException _) { // as isOpen tells
            return;
        }
    }

    private void admit(SocketChannel caller) throws IOException {
        if (passages.size() >= MOST_CONNECTIONS) {
            caller.close();
            return;
        }
        var address = (InetSocketAddress) caller.getRemoteAddress();
        var passage = new Passage(caller, () -> links.apply(address));
        passages.add(passage);
        Thread.ofPlatform().daemon().name("relay-back").start(() -> serve(passage));
    }

    /** Nodes know by a refusal that a peer is dead, so the door goes as soon as the node has. */
    private void serve(Passage passage) {
        try {
            if (!passage.serve(behind, sky, gate)) {
                door.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            passages.remove(passage);
        }
    }

    /** Ends the connections that carry one of these links. */
    public void reset(Collection<Link> which) {
        if (!which.isEmpty()) {
            passages.stream()
                    .filter(it -> which.contains(it.link()) || which.contains(it.link().back()))
                    .forEach(Passage::reset);
        }
    }

    /** Takes no more callers; connections end with the node behind them. */
    @Override
    public void close() throws IOException {
        door.close();
    }
}
