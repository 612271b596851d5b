package turtlelab.node.peer;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.CorruptedFrameException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Time;
import turtlelab.node.consensus.Message;
import turtlelab.node.consensus.wire.MalformedMessage;
import turtlelab.node.consensus.wire.MessageCodec;

/**
 * The handler of an incoming peer connection: it validates the handshake, then receives messages and answers pings. A protocol error closes only this connection. Runs on its event loop.
 */
final class Inbound extends SimpleChannelInboundHandler<Frame> {
    private final LocalPeer local;
    private final Reception reception;
    private @Nullable Hello hello;

    /**
 * The callbacks of incoming connections. Called on event loops; must not block or throw.
 */
    interface Reception {
        /**
 * Validates a handshake, and registers the connection if it is accepted.
 */
        Greeting.Verdict judge(Hello hello, ChannelHandlerContext connection);

        void received(Message message);

        /**
 * A connection was closed for a reason worth logging.
 */
        void dropped(ChannelHandlerContext connection, String why);
    }

    Inbound(LocalPeer local, Reception reception) {
        this.local = local;
        this.reception = reception;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Frame frame) {
        try {
            if (context.channel().isActive()) {
                read(context, frame);
            }
        } finally {
            frame.content().release();
        }
    }

    /**
 * Ignores failures after the close, since they are not its cause.
 */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, @Nullable Throwable cause) {
        if (context.channel().isActive()) {
            reception.dropped(context, Problem.of(cause));
            var _ = context.close();
        }
    }

    private void read(ChannelHandlerContext context, Frame frame) {
        var caller = hello;
        if (caller == null) {
            greet(context, frame);
            return;
        }
        switch (frame.kind()) {
            case MESSAGE -> message(caller, frame);
            case PING -> {
                var content = frame.content();
                var pong =
                        FrameWriter.frame(
                                context.alloc(), Frame.Kind.PONG, out -> out.writeBytes(content));
                var _ = context.writeAndFlush(pong, context.voidPromise());
            }
            case HELLO, GREETING, PONG ->
                    throw new CorruptedFrameException("unexpected " + frame.kind());
        }
    }

    private void greet(ChannelHandlerContext context, Frame frame) {
        if (frame.kind() != Frame.Kind.HELLO) {
            throw new CorruptedFrameException("expected a handshake");
        }
        var caller = Hello.read(frame.content());
        var verdict = reception.judge(caller, context);
        var greeting = new Greeting(verdict, local.cluster(), local.id());
        var sent =
                context.writeAndFlush(
                        FrameWriter.frame(context.alloc(), Frame.Kind.GREETING, greeting::write));
        if (verdict == Greeting.Verdict.WELCOME) {
            hello = caller;
            var frames = context.pipeline().context(FrameDecoder.class);
            context.pipeline().addBefore(frames.name(), null, new LifeSigns(local.time()));
        } else {
            sent.addListener(ChannelFutureListener.CLOSE);
        }
    }

    private void message(Hello caller, Frame frame) {
        Message message;
        try {
            message = MessageCodec.decode(frame.content().nioBuffer());
        } catch (MalformedMessage e) {
            throw new CorruptedFrameException(e);
        }
        if (!message.from().equals(caller.sender()) || !message.to().equals(local.id())) {
            throw new CorruptedFrameException("message sender or receiver does not match the handshake");
        }
        reception.received(message);
    }

    /**
 * A handler that shows the sender that its bytes arrive while its pings are queued behind other data on a slow link. It sends an empty {@link Frame.Kind#PONG}, which older members also understand, unless pings are answered in time. Runs on the connection's event loop.
 */
    static final class LifeSigns extends ChannelDuplexHandler {
        private static final long QUIET_NANOS = Duration.ofSeconds(2).toNanos();

        private final Time time;
        private long saidNanos;

        LifeSigns(Time time) {
            this.time = time;
            this.saidNanos = time.nanos();
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            if (time.nanos() - saidNanos > QUIET_NANOS) {
                var sign = FrameWriter.frame(context.alloc(), Frame.Kind.PONG, _ -> {});
                saidNanos = time.nanos();
                var _ = context.writeAndFlush(sign, context.voidPromise());
            }
            context.fireChannelRead(bytes);
        }

        @Override
        public void write(
                ChannelHandlerContext context, @Nullable Object frame, ChannelPromise promise) {
            saidNanos = time.nanos();
            var _ = context.write(frame, promise);
        }
    }
}
