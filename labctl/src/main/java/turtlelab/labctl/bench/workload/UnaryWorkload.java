package turtlelab.labctl.bench.workload;

import java.time.Duration;

/** A workload of unary calls over a few connections, spread over the nodes. */
public record UnaryWorkload(UnaryLoad load) implements BenchWorkload {

    private static final int CONNECTIONS = 6;
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

    @Override
    public String name() {
        return load.name();
    }

    @Override
    public LoadResult run(BenchTargets targets, Duration length) throws InterruptedException {
        return run(targets, GrpcLoadLoop.Bound.of(length));
    }

    /** Runs until the time limit or the call limit is reached. */
    public LoadResult run(BenchTargets targets, GrpcLoadLoop.Bound bound) throws InterruptedException {
        int count = Math.min(load.clients(), CONNECTIONS);
        try (var connections = BenchConnections.open(targets, count)) {
            return new GrpcLoadLoop(load, connections, CALL_TIMEOUT).run(bound, _ -> {});
        }
    }
}
