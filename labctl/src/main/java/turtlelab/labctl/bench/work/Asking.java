package turtlelab.labctl.bench.work;

import java.time.Duration;

/**
 * A workload of unary calls over a few connections, spread over the nodes.
 */
public record Asking(Load load) implements Work {

    private static final int CONNECTIONS = 6;
    private static final Duration CALL_LIMIT = Duration.ofSeconds(10);

    @Override
    public String name() {
        return load.name();
    }

    @Override
    public Measured run(Targets targets, Duration length) throws InterruptedException {
        return run(targets, ClosedLoop.Bound.of(length));
    }

    /**
 * Runs until the time limit or the call limit is reached.
 */
    public Measured run(Targets targets, ClosedLoop.Bound bound) throws InterruptedException {
        int count = Math.min(load.clients(), CONNECTIONS);
        try (var connections = Connections.open(targets, count)) {
            return new ClosedLoop(load, connections, CALL_LIMIT).run(bound, _ -> {});
        }
    }
}
