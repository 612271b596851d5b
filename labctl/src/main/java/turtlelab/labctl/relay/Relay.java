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

/**
 * A TCP proxy that listens on a node's port and forwards every connection to its real address.
 */
public final class Relay implements AutoCloseable {

    private static final int MOST_CONNECTIONS = 512;

    private final ServerSocketChannel door;
    private final InetSocketAddress behind;
    private final Function<InetSocketAddress, Link> links;
    private final Sky sky;
    private final Gate gate;
    private final Set<Passage> passages = ConcurrentHashMap.newKeySet();

    /**
 * Starts accepting connections.
 * @param door a bound socket
 * @param links maps a client's address to the link of its connection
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
        Thread.ofPlatform().daemon().name("relay-accept").start(this::acceptAll);
    }

    /**
 * Returns false if the relay has failed or its node is down.
 */
    public boolean isOpen() {
        return door.isOpen();
    }

    private void acceptAll() {
        try (door) {
            while (true) {
                admit(door.accept());
            }
        } catch (IOException _) { // isOpen reports it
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
        Thread.ofPlatform().daemon().name("relay-downstream").start(() -> serve(passage));
    }

    /**
 * Nodes detect a dead peer by a refused connection, so the listener closes once the node is down.
 */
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

    /**
 * Resets the connections that carry one of these links.
 */
    public void reset(Collection<Link> which) {
        if (!which.isEmpty()) {
            passages.stream()
                    .filter(it -> which.contains(it.link()) || which.contains(it.link().back()))
                    .forEach(Passage::reset);
        }
    }

    /**
 * Stops accepting; established connections stay open until the node closes them.
 */
    @Override
    public void close() throws IOException {
        door.close();
    }
}
