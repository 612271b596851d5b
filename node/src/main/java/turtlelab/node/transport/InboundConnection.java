package turtlelab.node.transport;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.CorruptedFrameException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.wire.MalformedMessageException;
import turtlelab.node.consensus.wire.MessageCodec;

/**
 * The handler of an incoming peer connection: it validates the handshake, then receives messages
 * and answers pings. A protocol error closes only this connection. Runs on its event loop.
 */
final class InboundConnection extends SimpleChannelInboundHandler<PeerFrame> {
    private final LocalPeer local;
    private final Listener listener;
    private @Nullable HandshakeRequest handshake;

    /** The callbacks of incoming connections. Called on event loops; must not block or throw. */
    interface Listener {
        /** Validates a handshake, and registers the connection if it is accepted. */
        HandshakeResponse.Status onHandshake(HandshakeRequest handshake, ChannelHandlerContext connection);

        void received(RaftMessage message, int bytes);

        /** A connection was closed for a reason worth logging. */
        void dropped(ChannelHandlerContext connection, String why);
    }

    InboundConnection(LocalPeer local, Listener listener) {
        this.local = local;
        this.listener = listener;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, PeerFrame frame) {
        try {
            if (context.channel().isActive()) {
                read(context, frame);
            }
        } finally {
            frame.content().release();
        }
    }

    /** Ignores failures after the close, since they are not its cause. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, @Nullable Throwable cause) {
        if (context.channel().isActive()) {
            listener.dropped(context, PeerErrors.of(cause));
            var _ = context.close();
        }
    }

    private void read(ChannelHandlerContext context, PeerFrame frame) {
        var request = handshake;
        if (request == null) {
            readHandshake(context, frame);
            return;
        }
        switch (frame.kind()) {
            case MESSAGE -> message(request, frame);
            case PING -> {
                var content = frame.content();
                var pong = FrameWriter.frame(context.alloc(), PeerFrame.Kind.PONG, out -> out.writeBytes(content));
                var _ = context.writeAndFlush(pong, context.voidPromise());
            }
            case HELLO, GREETING, PONG -> throw new CorruptedFrameException("unexpected " + frame.kind());
        }
    }

    private void readHandshake(ChannelHandlerContext context, PeerFrame frame) {
        if (frame.kind() != PeerFrame.Kind.HELLO) {
            throw new CorruptedFrameException("expected a handshake");
        }
        var request = HandshakeRequest.read(frame.content());
        var status = listener.onHandshake(request, context);
        var response = new HandshakeResponse(status, local.cluster(), local.id());
        var sent = context.writeAndFlush(FrameWriter.frame(context.alloc(), PeerFrame.Kind.GREETING, response::write));
        if (status == HandshakeResponse.Status.ACCEPTED) {
            handshake = request;
            var frames = context.pipeline().context(FrameDecoder.class);
            context.pipeline().addBefore(frames.name(), null, new KeepaliveSender(local.time()));
        } else {
            sent.addListener(ChannelFutureListener.CLOSE);
        }
    }

    private void message(HandshakeRequest request, PeerFrame frame) {
        RaftMessage message;
        try {
            message = MessageCodec.decode(frame.content().nioBuffer());
        } catch (MalformedMessageException e) {
            throw new CorruptedFrameException(e);
        }
        if (!message.from().equals(request.sender()) || !message.to().equals(local.id())) {
            throw new CorruptedFrameException("message sender or receiver does not match the handshake");
        }
        listener.received(message, frame.content().readableBytes());
    }

    /**
     * A handler that shows the sender that its bytes arrive while its pings are queued behind other
     * data on a slow link. It sends an empty {@link PeerFrame.Kind#PONG}, which older members also
     * understand, unless pings are answered in time. Runs on the connection's event loop.
     */
    static final class KeepaliveSender extends ChannelDuplexHandler {
        private static final long QUIET_NANOS = Duration.ofSeconds(2).toNanos();

        private final TimeSource time;
        private long lastWriteNanos;

        KeepaliveSender(TimeSource time) {
            this.time = time;
            this.lastWriteNanos = time.nanos();
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            if (time.nanos() - lastWriteNanos > QUIET_NANOS) {
                var pong = FrameWriter.frame(context.alloc(), PeerFrame.Kind.PONG, _ -> {});
                lastWriteNanos = time.nanos();
                var _ = context.writeAndFlush(pong, context.voidPromise());
            }
            context.fireChannelRead(bytes);
        }

        @Override
        public void write(ChannelHandlerContext context, @Nullable Object frame, ChannelPromise promise) {
            lastWriteNanos = time.nanos();
            var _ = context.write(frame, promise);
        }
    }
}
