package turtlelab.common.labcontrol;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * The server of a {@link LabSocket}. The first request of each connection is handled in accept
 * order; later ones are handled on a thread per connection.
 */
public final class ControlSocketServer implements Closeable {

    /** The response to an invalid request. */
    public static final String NOT_UNDERSTOOD = "not understood";

    private static final Duration FIRST_REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);
    private static final int MAX_CONNECTIONS = 32;
    private static final int MAX_FAILURES = 100;

    private final String name;
    private final ServerSocketChannel server;
    private final Set<ControlConnection> connections = ConcurrentHashMap.newKeySet();
    private final Supplier<Handler> handlers;
    private final Semaphore permits = new Semaphore(MAX_CONNECTIONS);

    /** A handler for one connection, which is closed with it. */
    public interface Handler extends AutoCloseable {
        String handle(String request) throws IOException;

        @Override
        default void close() {}
    }

    private ControlSocketServer(String name, ServerSocketChannel server, Supplier<Handler> handlers) {
        this.server = server;
        this.name = name;
        this.handlers = handlers;
    }

    /** Serves on threads of this name until the socket is closed, or the process ends. */
    public static ControlSocketServer open(String name, ServerSocketChannel server, Supplier<Handler> handlers) {
        var instance = new ControlSocketServer(name, server, handlers);
        Thread.ofPlatform().daemon().name(name).start(instance::acceptAll);
        return instance;
    }

    /** Closes the socket and its connections. A connection's first request still gets its response. */
    @Override
    public void close() throws IOException {
        server.close();
        for (var connection : connections) {
            connection.close();
        }
    }

    private void acceptAll() {
        for (int failures = 0; failures < MAX_FAILURES && server.isOpen(); ) {
            try {
                var client = server.accept();
                failures = 0;
                serveFirst(new ControlConnection(client), handlers.get());
            } catch (IOException _) { // one client's failure, unless it keeps happening
                failures++;
            }
        }
    }

    private void serveFirst(ControlConnection client, Handler handler) throws IOException {
        boolean keepOpen = false;
        try {
            client.send(handler.handle(client.receive(FIRST_REQUEST_TIMEOUT)));
            keepOpen = permits.tryAcquire();
        } finally {
            if (keepOpen) {
                Thread.ofPlatform().daemon().name(name).start(() -> serve(client, handler));
            } else {
                handler.close();
                client.close();
            }
        }
    }

    private void serve(ControlConnection client, Handler handler) {
        connections.add(client);
        try (client;
                handler) {
            while (server.isOpen()) {
                client.send(handler.handle(client.receive(IDLE_TIMEOUT)));
            }
        } catch (IOException _) { // the client has disconnected
            return;
        } finally {
            connections.remove(client);
            permits.release();
        }
    }
}
