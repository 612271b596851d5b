package turtlelab.node.grpc.stream;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import turtlelab.node.grpc.EtcdError;

/**
 * A stream listener that buffers events until its delegate is set. The buffer is small: only the
 * first request, since later ones must be requested, and the end of the call.
 */
public final class DeferredStreamListener<Q> implements StreamListener<Q> {
    private final Runnable onClose;
    private final List<Consumer<StreamListener<Q>>> buffered = new ArrayList<>(0);
    private @Nullable StreamListener<Q> delegate;

    /**
     * @param onClose called when the call closes
     */
    public DeferredStreamListener(Runnable onClose) {
        this.onClose = onClose;
    }

    /** Sets the delegate and replays the buffered events. */
    public synchronized void begin(StreamListener<Q> opened) {
        delegate = opened;
        buffered.forEach(event -> event.accept(opened));
        buffered.clear();
    }

    private synchronized void deliver(Consumer<StreamListener<Q>> event) {
        if (delegate == null) {
            buffered.add(event);
        } else {
            event.accept(delegate);
        }
    }

    @Override
    public void request(Q request) {
        deliver(it -> it.request(request));
    }

    @Override
    public void unreadable(EtcdError error) {
        deliver(it -> it.unreadable(error));
    }

    @Override
    public void halfClosed() {
        deliver(StreamListener::halfClosed);
    }

    @Override
    public void ready() {
        var current = current();
        if (current != null) { // A later delegate checks readiness itself.
            current.ready();
        }
    }

    @Override
    public void closed() {
        onClose.run();
        deliver(StreamListener::closed);
    }

    private synchronized @Nullable StreamListener<Q> current() {
        return delegate;
    }

    /** Fails a call whose delegate could not be opened. */
    public static @Nullable Void fail(ResponseSink<?> sink, Throwable bug) {
        LoggerFactory.getLogger(DeferredStreamListener.class).error("a stream could not be opened", bug);
        sink.fail(EtcdError.INTERNAL);
        return null;
    }
}
