package turtlelab.node.stress.search;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.common.base.TestTimeouts;

/** The running clients of a burst. They discard what they receive, so they need little memory themselves. */
abstract class BurstClients implements AutoCloseable {
    /** Clients of open streams stop reading after this much, or a thousand watchers would read for minutes. */
    private static final long MAX_STREAMED_BYTES = 200_000_000;

    /** A slow client pauses once, after the first read of this size, which is more than a confirmation. */
    private static final int PAUSE_AFTER_BYTES = 500;

    /** A node disconnects stalled clients a few at a time, so a thousand without a deadline would wait for an hour. */
    private static final int STALLED_DEADLINE_SECONDS = 5;

    static final String DISCONNECTED = "the connection ended";

    final Burst burst;
    private final ClientConnector connector;
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final List<Channel> channels = new ArrayList<>();
    private final Set<Integer> paused = ConcurrentHashMap.newKeySet();
    private final Set<Integer> answered = ConcurrentHashMap.newKeySet();
    private final Map<Integer, String> outcomes = new ConcurrentHashMap<>();
    private final AtomicLong receivedBytes = new AtomicLong();

    BurstClients(Burst burst, ClientConnector connector) {
        this.burst = burst;
        this.connector = connector;
    }

    final Channel connect(ChannelHandler... handlers) {
        var connection = register(connector.connect(loop, burst, handlers));
        ClientConnector.awaitHandshake(connection);
        return connection;
    }

    /** Notes a connection or stream that must be closed to release its buffers. */
    final Channel register(Channel channel) {
        channels.add(channel);
        return channel;
    }

    /** Sends the two halves of a request at the burst's pace. They wrap arrays, and need no release. */
    final void send(Channel channel, Object firstHalf, Object secondHalf) {
        var _ = channel.writeAndFlush(firstHalf);
        if (burst.finishesRequests()) {
            int seconds = burst.behaviour().sending() == Burst.Pace.SLOW ? 1 : 0;
            var _ = loop.schedule(
                    () -> {
                        var _ = channel.writeAndFlush(secondHalf);
                    },
                    seconds,
                    TimeUnit.SECONDS);
        }
    }

    /** Lets a client that will not read its response give up, unless that response begins in time. */
    final void limitWaiting(int client, Channel channel) {
        if (burst.reads() || !burst.finishesRequests() || burst.call().mayStayOpen()) {
            return;
        }
        Runnable giveUp = () -> {
            if (!answered.contains(client)) {
                end(client, "");
                var _ = channel.close();
            }
        };
        var _ = loop.schedule(giveUp, STALLED_DEADLINE_SECONDS, TimeUnit.SECONDS);
    }

    /** Records received data, and stops or pauses the client's reading. */
    final void receive(int client, Channel channel, int bytes) {
        answered.add(client);
        boolean hasEnough = receivedBytes.addAndGet(bytes) > MAX_STREAMED_BYTES;
        if (!burst.reads() || (hasEnough && burst.call() instanceof V3Call call && call.mayStayOpen())) {
            channel.config().setAutoRead(false);
        } else if (burst.behaviour().reading() == Burst.Pace.SLOW && bytes > PAUSE_AFTER_BYTES && paused.add(client)) {
            channel.config().setAutoRead(false);
            var _ = loop.schedule(() -> channel.config().setAutoRead(true), 1, TimeUnit.SECONDS);
        }
    }

    /** Records the end of a call, with its error or an empty text. The first report counts. */
    final void end(int client, String error) {
        outcomes.putIfAbsent(client, error);
        answered.add(client);
    }

    /** The number of clients to which the node owes a response. */
    final int waiting() {
        if (!burst.finishesRequests()) {
            return 0;
        }
        if (!burst.call().mayStayOpen()) {
            return burst.clients() - (burst.reads() ? outcomes.size() : answered.size());
        }
        return burst.call().isConfirmed() ? burst.clients() - answered.size() : 0;
    }

    final long receivedBytes() {
        return receivedBytes.get();
    }

    final int unfinished() {
        return burst.clients() - outcomes.size();
    }

    /** How many calls ended with each error. */
    final Map<String, Integer> errors() {
        var counts = new TreeMap<String, Integer>();
        outcomes.values().forEach(it -> counts.merge(it, 1, Integer::sum));
        counts.remove("");
        return counts;
    }

    @Override
    public final void close() {
        for (var channel : channels.reversed()) {
            var _ = channel.close();
        }
        channels.forEach(it -> it.closeFuture().awaitUninterruptibly(TestTimeouts.millis(60_000)));
        channels.clear();
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
