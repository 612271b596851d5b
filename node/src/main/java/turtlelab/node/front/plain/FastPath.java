package turtlelab.node.front.plain;

import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Time;
import turtlelab.node.front.Door;
import turtlelab.node.front.EventLoops;
import turtlelab.node.front.Matcher;
import turtlelab.node.front.Receiver;
import turtlelab.node.front.room.Room;
import turtlelab.node.tls.Line;
import turtlelab.node.tls.LineChannel;

/**
 * Serves plain requests on event loops: a third of the work that a thread, a servlet and a router
 * make of each, and none of what the HTTP server takes to start. A connection goes on from one
 * service to the other; who asks for anything else is given to the HTTP server.
 */
public final class FastPath implements AutoCloseable {
    private static final int IDLE_MILLIS = 60_000;
    private static final int PART_MILLIS = 10_000;

    private final List<PlainService> services;
    private final Map<String, String> headers;
    private final Time time;
    private final Bounds bounds;
    private final Map<EventExecutor, ReplyWriter> writers = new ConcurrentHashMap<>();
    private final EventLoops loops = new EventLoops("plain-http");

    /**
     * @param services asked in this order
     * @param headers of every answer
     * @param requests what all requests hold together
     */
    public FastPath(
            List<PlainService> services, Map<String, String> headers, Room requests, Time time) {
        this(services, headers, time, new Bounds(requests, IDLE_MILLIS, PART_MILLIS));
    }

    FastPath(List<PlainService> services, Map<String, String> headers, Time time, Bounds bounds) {
        this.services = List.copyOf(services);
        this.headers = headers;
        this.time = time;
        this.bounds = bounds;
    }

    /**
     * With clients; patience in milliseconds.
     *
     * @param requests what all requests hold together
     * @param idle with one that asks nothing
     * @param part with one that has sent a part of a request
     */
    record Bounds(Room requests, long idle, long part) {}

    /**
     * The door for connections that begin with such a request.
     *
     * @param http takes those that go on with another
     */
    public Door door(Receiver http) {
        var openings = services.stream().flatMap(service -> service.openings().stream()).toList();
        return new Door(Matcher.http(openings), line -> take(line, http));
    }

    boolean knows(Head head) {
        return service(head.method(), head.path()) != null;
    }

    PlainService.Answer ask(PlainRequest request) {
        var service = service(request.method(), request.path());
        return service == null ? new PlainService.Answer.Elsewhere() : service.ask(request);
    }

    private @Nullable PlainService service(String method, String path) {
        for (var service : services) {
            if (service.knows(method, path)) {
                return service;
            }
        }
        return null;
    }

    ReplyWriter writer(EventExecutor loop) {
        return writers.computeIfAbsent(loop, _ -> new ReplyWriter(headers, time));
    }

    private void take(Line line, Receiver http) {
        var channel = LineChannel.of(line);
        channel.pipeline()
                .addLast(new IdleStateHandler(0, 0, bounds.idle(), TimeUnit.MILLISECONDS))
                .addLast(new PlainConnection(this, http, bounds));
        var _ = loops.register(channel);
    }

    @Override
    public void close() throws InterruptedException {
        loops.stop();
    }
}
