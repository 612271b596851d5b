package turtlelab.node.grpc.stream;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.node.base.HeapAccount;
import turtlelab.node.base.HeapTotal;
import turtlelab.node.grpc.EtcdError;

/**
 * A registry of the open streaming calls of all transports, which limits the memory that they take while idle. On
 * shutdown it fails them, and any new ones, with an explicit error: clients then resume on another member, but give up
 * on a stream that is just cut. Thread-safe.
 */
public final class OpenStreams {
    private final Set<ResponseSink<?>> open = ConcurrentHashMap.newKeySet();
    private final HeapAccount memory;
    private volatile boolean stopping;

    public OpenStreams(long maxBytes) {
        this.memory = HeapTotal.OF_PROCESS.openAccount(maxBytes);
    }

    /** Reserves memory for a stream; false if it must be refused. */
    public boolean tryReserve(long bytes) {
        return memory.tryAcquire(bytes);
    }

    public boolean hasRoomFor(long bytes) {
        return bytes <= memory.available();
    }

    /** Counts a call that cannot be refused any more. */
    public void reserve(long bytes) {
        memory.add(bytes);
    }

    public void release(long bytes) {
        memory.release(bytes);
    }

    /** Registers a new call. */
    public void add(ResponseSink<?> call) {
        open.add(call);
        if (stopping) { // Checked after adding, so a concurrent stop() cannot miss the call.
            call.fail(EtcdError.STOPPED);
        }
    }

    /** Removes a finished call. */
    public void remove(ResponseSink<?> call) {
        open.remove(call);
    }

    /** Fails all current and future calls. */
    public void stop() {
        stopping = true;
        open.forEach(call -> call.fail(EtcdError.STOPPED));
    }
}
