package turtlelab.node.grpc.stream;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import turtlelab.node.grpc.EtcdError;

/**
 * A stream listener that buffers events until its delegate is set. The buffer is small: only the first request, since later ones must be requested, and the end of the call.
 */
public final class LateConversation<Q> implements Conversation<Q> {
    private final Runnable over;
    private final List<Consumer<Conversation<Q>>> kept = new ArrayList<>(0);
    private @Nullable Conversation<Q> server;

    /**
 * 
 * @param over called when the call closes
 */
    public LateConversation(Runnable over) {
        this.over = over;
    }

    /**
 * Sets the delegate and replays the buffered events.
 */
    public synchronized void begin(Conversation<Q> opened) {
        server = opened;
        kept.forEach(told -> told.accept(opened));
        kept.clear();
    }

    private synchronized void tell(Consumer<Conversation<Q>> told) {
        if (server == null) {
            kept.add(told);
        } else {
            told.accept(server);
        }
    }

    @Override
    public void request(Q request) {
        tell(it -> it.request(request));
    }

    @Override
    public void unreadable(EtcdError why) {
        tell(it -> it.unreadable(why));
    }

    @Override
    public void halfClosed() {
        tell(Conversation::halfClosed);
    }

    @Override
    public void ready() {
        var now = now();
        if (now != null) { // A later delegate checks readiness itself.
            now.ready();
        }
    }

    @Override
    public void closed() {
        over.run();
        tell(Conversation::closed);
    }

    private synchronized @Nullable Conversation<Q> now() {
        return server;
    }

    /**
 * Fails a call whose delegate could not be opened.
 */
    public static @Nullable Void fail(Caller<?> caller, Throwable bug) {
        LoggerFactory.getLogger(LateConversation.class).error("a stream could not be opened", bug);
        caller.fail(EtcdError.INTERNAL);
        return null;
    }
}
