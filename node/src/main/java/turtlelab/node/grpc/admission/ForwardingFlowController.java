package turtlelab.node.grpc.admission;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameWriter;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Stream;

/** A flow controller that forwards every call to a delegate. */
abstract class ForwardingFlowController implements Http2LocalFlowController {
    final Http2LocalFlowController delegate;

    ForwardingFlowController(Http2LocalFlowController delegate) {
        this.delegate = delegate;
    }

    @Override
    public void receiveFlowControlledFrame(Http2Stream stream, ByteBuf data, int padding, boolean endOfStream)
            throws Http2Exception {
        delegate.receiveFlowControlledFrame(stream, data, padding, endOfStream);
    }

    @Override
    public boolean consumeBytes(Http2Stream stream, int count) throws Http2Exception {
        return delegate.consumeBytes(stream, count);
    }

    @Override
    public final ForwardingFlowController frameWriter(Http2FrameWriter writer) {
        delegate.frameWriter(writer);
        return this;
    }

    @Override
    public final int unconsumedBytes(Http2Stream stream) {
        return delegate.unconsumedBytes(stream);
    }

    @Override
    public final int initialWindowSize(Http2Stream stream) {
        return delegate.initialWindowSize(stream);
    }

    @Override
    public final void channelHandlerContext(ChannelHandlerContext context) throws Http2Exception {
        delegate.channelHandlerContext(context);
    }

    @Override
    public void initialWindowSize(int bytes) throws Http2Exception {
        delegate.initialWindowSize(bytes);
    }

    @Override
    public final int initialWindowSize() {
        return delegate.initialWindowSize();
    }

    @Override
    public final int windowSize(Http2Stream stream) {
        return delegate.windowSize(stream);
    }

    @Override
    public final void incrementWindowSize(Http2Stream stream, int delta) throws Http2Exception {
        delegate.incrementWindowSize(stream, delta);
    }
}
