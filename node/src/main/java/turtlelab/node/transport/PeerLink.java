package turtlelab.node.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.HttpUrl;
import turtlelab.node.base.UrlSet;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.wire.MessageCodec;

/**
 * The outgoing link to one member. It connects, performs the handshake, pings, and reconnects with
 * backoff until closed. Only {@link #send}, {@link #status} and {@link #close} may be called from
 * any thread; everything else runs on the link's event loop.
 */
final class PeerLink implements AutoCloseable {
    private static final int CONNECT_MILLIS = 2000;
    private static final WriteBufferWaterMark BUFFERED = new WriteBufferWaterMark(1 << 20, 4 << 20);

    private final EventLoop loop;
    private final LocalPeer local;
    private final PeerStatus.Address address;
    private final OutboundConnection.Events events;
    private final PeerSendQueue queue = new PeerSendQueue();
    private final ReconnectBackoff backOff = new ReconnectBackoff();
    private final PeerTraffic traffic = new PeerTraffic();
    private int attempts;
    private @Nullable Channel channel;
    private volatile boolean closed;
    private volatile State state = new State(false, 0, Optional.empty(), "");

    /** What {@link #status} shows. */
    private record State(boolean active, long sinceNanos, Optional<Duration> roundTrip, String problem) {}

    PeerLink(EventLoop loop, LocalPeer local, PeerStatus.Address address, OutboundConnection.Events events) {
        this.loop = loop;
        this.local = local;
        this.address = address;
        this.events = events;
    }

    void start() {
        loop.execute(this::resolve);
    }

    UrlSet urls() {
        return address.urls();
    }

    /** Queues a message, or drops it if the queue is full. Never blocks. */
    void send(RaftMessage message) {
        var offered = queue.offer(message);
        if (!state.active() || offered == PeerSendQueue.Offered.DROPPED) {
            traffic.sendFailures().increment();
        }
        if (offered == PeerSendQueue.Offered.FIRST && !closed) {
            loop.execute(this::drain);
        }
    }

    PeerTraffic traffic() {
        return traffic;
    }

    PeerStatus status() {
        var now = state;
        var activeFor = now.active()
                ? Optional.of(Duration.ofNanos(local.time().nanos() - now.sinceNanos()))
                : Optional.<Duration>empty();
        return new PeerStatus(address, activeFor, now.roundTrip(), now.problem());
    }

    long dropped() {
        return queue.dropped();
    }

    @Override
    public void close() {
        closed = true;
        loop.execute(() -> {
            if (channel != null) {
                var _ = channel.close();
            }
        });
    }

    PeerStatus.Address address() {
        return address;
    }

    LocalPeer local() {
        return local;
    }

    /** The member accepted the handshake. */
    void accepted() {
        backOff.succeeded();
        state = new State(true, local.time().nanos(), Optional.empty(), "");
        queue.connected(true);
        events.connected(address);
        drain();
    }

    void pongReceived(Duration roundTrip) {
        var now = state;
        state = new State(now.active(), now.sinceNanos(), Optional.of(roundTrip), now.problem());
        events.pongReceived(address, roundTrip);
    }

    OutboundConnection.Events events() {
        return events;
    }

    /** Writes queued messages while the socket is writable, and flushes once. */
    void drain() {
        var current = channel;
        if (current == null || !state.active()) {
            return;
        }
        var written = false;
        while (current.isWritable()) {
            var message = queue.poll();
            if (message == null) {
                break;
            }
            var _ = current.write(frame(current, message), current.voidPromise());
            written = true;
        }
        if (written) {
            current.flush();
        }
    }

    /** The connection was closed or could not be established. */
    void lost(String problem) {
        channel = null;
        queue.connected(false);
        var wasActive = state.active();
        state = new State(false, 0, Optional.empty(), problem);
        if (closed) {
            return;
        }
        events.lost(address, wasActive, problem);
        var _ = loop.schedule(this::resolve, backOff.nextMillis(), TimeUnit.MILLISECONDS);
    }

    private ByteBuf frame(Channel to, RaftMessage message) {
        var encoded = MessageCodec.encode(message);
        traffic.sentBytes().add(encoded.remaining());
        return FrameWriter.frame(to.alloc(), PeerFrame.Kind.MESSAGE, encoded);
    }

    /** Resolves the host on a separate thread, since DNS may block for seconds. */
    private void resolve() {
        if (closed) {
            return;
        }
        var urls = address.urls().urls();
        var url = urls.get(attempts++ % urls.size());
        Thread.ofVirtual().name("peer-resolve").start(() -> {
            var target = url.resolve();
            var engine = Optional.of(url).filter(HttpUrl::secure).map(local.tls()::clientEngine);
            if (!loop.isShuttingDown()) {
                loop.execute(() -> connect(target, engine));
            }
        });
    }

    private void connect(InetSocketAddress target, Optional<SSLEngine> engine) {
        if (closed) {
            return;
        }
        if (target.isUnresolved()) {
            lost("no such host " + target.getHostString());
            return;
        }
        var handler = new OutboundConnection(this);
        new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, BUFFERED)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel created) {
                        engine.map(PeerLink::secured).ifPresent(created.pipeline()::addLast);
                        created.pipeline().addLast(FrameDecoder.forOutbound(), handler);
                    }
                })
                .connect(target)
                .addListener((ChannelFuture done) -> connected(done));
    }

    /** Keeps the TLS handshake's cryptography off the Raft thread. */
    private static SslHandler secured(SSLEngine engine) {
        return new SslHandler(
                engine, task -> Thread.ofVirtual().name("handshake").start(task));
    }

    private void connected(ChannelFuture done) {
        if (!done.isSuccess()) {
            lost(PeerErrors.of(done.cause()));
        } else if (closed) {
            var _ = done.channel().close();
        } else {
            channel = done.channel();
        }
    }
}
