package turtlelab.node.stress;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A load of many clients on one node, which records rejections and acknowledged writes. */
public interface StressLoad {
    /** Sends requests for this long, then waits for all responses. */
    void run(InetSocketAddress node, Duration time) throws Exception;

    /** The acknowledged writes that are missing on the node. */
    List<String> missing(ManagedChannel node);

    /** How often each reason was given. */
    Refusals refusals();

    /** Counts of rejections by message. */
    final class Refusals {
        private final Map<String, Integer> times = new TreeMap<>();

        synchronized void add(Throwable failure) {
            var status = Status.fromThrowable(failure);
            add(status.getCode() + ": " + status.getDescription());
        }

        synchronized void add(String message) {
            times.merge(message, 1, Integer::sum);
        }

        /** The failures that the node did not report itself: lost connections and timeouts. */
        public synchronized List<String> withoutReason() {
            return times.keySet().stream()
                    .filter(message -> !message.contains("etcdserver: "))
                    .toList();
        }

        @Override
        public synchronized String toString() {
            return times.toString();
        }
    }
}
