package turtlelab.node.stress.search;

import static turtlelab.node.stress.search.RequestGenerator.pick;

import java.util.List;
import java.util.Random;

/**
 * The same call, made by many clients at once.
 *
 * @param repeats how often each client sends the request on its stream
 */
record Burst(ApiCall call, Transport transport, int clients, int repeats, Behaviour behaviour) {
    /** With the JIT setting of the search, TLS is this much slower. */
    private static final int TLS_COST = 20;

    enum Transport {
        GRPC,
        HTTP,
        WEBSOCKET
    }

    /** How a client sends or reads: without delay, with a pause of a second, or not to the end. */
    enum Pace {
        FAST,
        SLOW,
        STALLED
    }

    /** How the clients use their connections. Only HTTP bodies can be chunked. */
    record Behaviour(Pace sending, Pace reading, boolean isChunked, boolean hasSmallBuffers) {}

    static Burst generate(Random random, SearchPlan plan, long revision) {
        boolean isV2 = random.nextInt(10) < (plan.isMostlyV2() ? 6 : 2);
        var v3Transport = random.nextBoolean() ? Transport.GRPC : pick(random, List.of(Transport.values()));
        var transport = isV2 ? Transport.HTTP : v3Transport;
        ApiCall call =
                isV2 ? V2Call.generate(random, plan.v2Data()) : V3Call.generate(random, plan, revision, transport);
        long requests = call.maxRequests() / (plan.isSecured() ? TLS_COST : 1);
        int most = transport == Transport.GRPC ? 5_000 : 1_000;
        int clients = plan.isAlone() ? 1 : Math.clamp(requests, 1, pick(random, List.of(1, 30, 400, 400, most)));
        int repeats = call.isRepeatable() ? pick(random, List.of(1, 1, 5_000)) : 1;

        // The pauses of many single calls would add up to minutes.
        var paces = List.of(Pace.FAST, plan.isAlone() ? Pace.FAST : Pace.SLOW, Pace.STALLED);
        var behaviour = new Behaviour(
                transport == Transport.WEBSOCKET || random.nextBoolean() ? Pace.FAST : pick(random, paces),
                pick(random, paces),
                transport == Transport.HTTP && random.nextInt(3) == 0,
                random.nextBoolean());
        return new Burst(call, transport, clients, Math.clamp(requests / clients, 1, repeats), behaviour);
    }

    boolean reads() {
        return behaviour.reading != Pace.STALLED;
    }

    boolean finishesRequests() {
        return behaviour.sending != Pace.STALLED;
    }

    @Override
    public String toString() {
        return "%d %s clients, %s: %d x %s".formatted(clients, transport, behaviour, repeats, call);
    }
}
