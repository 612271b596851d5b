package turtlelab.node.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.CorruptedFrameException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;

/**
 * The handler of an outgoing peer connection: it performs the handshake and sends pings. Runs on
 * its event loop.
 */
final class OutboundConnection extends SimpleChannelInboundHandler<PeerFrame> {
    private static final Duration PING_INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final PeerLink link;
    private boolean accepted;
    private long lastReadNanos;
    private @Nullable String problem;

    /** A listener for link events. Called on event loops; must not block. */
    interface Events {
        void connected(PeerStatus.Address peer);

        /** The connection broke or an attempt failed; {@code wasActive} distinguishes the two. */
        void lost(PeerStatus.Address peer, boolean wasActive, String problem);

        void pongReceived(PeerStatus.Address peer, Duration roundTrip);

        /** The peer rejected the handshake: the cluster or member ID does not match. */
        void refused(PeerStatus.Address peer, ClusterId itsCluster, MemberId itsId);

        /** The peer reports that this member was removed. */
        void removed();
    }

    OutboundConnection(PeerLink link) {
        this.link = link;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        var local = link.local();
        lastReadNanos = local.time().nanos();
        var request = new HandshakeRequest(
                HandshakeRequest.VERSION,
                local.cluster(),
                local.id(),
                link.address().id(),
                local.urls().toString());
        var _ = context.writeAndFlush(FrameWriter.handshake(context.alloc(), request), context.voidPromise());
        scheduleCheck(context);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, PeerFrame frame) {
        try {
            lastReadNanos = link.local().time().nanos();
            read(context, frame);
        } finally {
            frame.content().release();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        link.drain();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        link.lost(problem == null ? "closed by the other side" : problem);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, @Nullable Throwable cause) {
        closeWith(context, PeerErrors.of(cause));
    }

    private void read(ChannelHandlerContext context, PeerFrame frame) {
        switch (frame.kind()) {
            case GREETING -> onHandshake(context, HandshakeResponse.read(frame.content()));
            case PONG -> pongReceived(frame.content());
            case HELLO, MESSAGE, PING -> throw new CorruptedFrameException("unexpected " + frame.kind());
        }
    }

    private void onHandshake(ChannelHandlerContext context, HandshakeResponse response) {
        var address = link.address();
        switch (response.status()) {
            case ACCEPTED -> {
                accepted = true;
                link.accepted();
                ping(context);
            }
            case OTHER_CLUSTER -> {
                link.events().refused(address, response.cluster(), response.self());
                closeWith(context, "cluster ID mismatch");
            }
            case OTHER_MEMBER -> {
                link.events().refused(address, response.cluster(), response.self());
                closeWith(context, "member ID mismatch: found " + response.self() + " at that URL");
            }
            case OTHER_VERSION -> closeWith(context, "protocol version mismatch");
            case REMOVED -> {
                if (response.cluster().equals(link.local().cluster())) {
                    link.events().removed();
                }
                closeWith(context, "this member was removed");
            }
        }
    }

    private void pongReceived(ByteBuf content) {
        if (content.readableBytes() == Long.BYTES) {
            var nanos = link.local().time().nanos() - content.readLong();
            link.pongReceived(Duration.ofNanos(Math.max(nanos, 0)));
        }
    }

    private void scheduleCheck(ChannelHandlerContext context) {
        var loop = context.executor();
        var _ = loop.schedule(() -> check(context), PING_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void check(ChannelHandlerContext context) {
        if (!context.channel().isActive()) {
            return;
        }
        if (link.local().time().nanos() - lastReadNanos > TIMEOUT.toNanos()) {
            closeWith(context, "no response for " + TIMEOUT.toSeconds() + " s");
            return;
        }
        if (accepted) {
            ping(context);
        }
        scheduleCheck(context);
    }

    private void ping(ChannelHandlerContext context) {
        var now = link.local().time().nanos();
        var frame = FrameWriter.frame(context.alloc(), PeerFrame.Kind.PING, out -> out.writeLong(now));
        var _ = context.writeAndFlush(frame, context.voidPromise());
    }

    /** Keeps the first reason, since pending writes then fail as a consequence. */
    private void closeWith(ChannelHandlerContext context, String why) {
        if (problem == null) {
            problem = why;
            var _ = context.close();
        }
    }
}
