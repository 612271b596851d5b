package turtlelab.labctl.client;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/** A request without effect that goes to several nodes at once, so that a node that hangs costs no time. */
public final class NodeRace {
    private NodeRace() {}

    /** Returns the first result that settles the request, or else the last one. Each result has this long to come. */
    public static <T> NodeResult<T> run(
            List<NodeClient> nodes,
            Function<NodeClient, NodeResult<T>> request,
            Predicate<NodeResult<T>> isSettled,
            Duration timeout)
            throws InterruptedException {
        var results = new ArrayBlockingQueue<NodeResult<T>>(nodes.size());
        nodes.forEach(it -> Thread.ofVirtual().name("request").start(() -> results.add(request.apply(it))));
        NodeResult<T> result = new NodeResult.Failure<>("no response");
        for (int i = 0; i < nodes.size() && !isSettled.test(result); i++) {
            result = Objects.requireNonNullElse(results.poll(timeout.toMillis(), TimeUnit.MILLISECONDS), result);
        }
        return result;
    }
}
