package turtlelab.node.stress.search;

import static turtlelab.node.stress.search.RequestGenerator.pick;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.util.List;
import java.util.Random;

/**
 * The same call, made by many clients at once.
 *
 * @param repeats how often each client sends the request on its stream
 * @param reads whether the clients read their responses
 */
record Burst(ApiMethod method, Message request, Transport transport, int clients, int repeats, boolean reads) {
    // These limits keep a burst within seconds.
    private static final long MAX_SENT_BYTES = 60_000_000;
    private static final long MAX_READ_COST = 6_000_000_000L;
    private static final int MAX_REQUESTS = 20_000;
    private static final int MAX_PASSWORDS = 300;

    enum Transport {
        GRPC,
        GATEWAY,
        WEBSOCKET
    }

    static Burst generate(Random random, DataShape data, long revision) {
        var method = ApiMethod.pick(random);
        var transport = random.nextBoolean() ? Transport.GRPC : pick(random, List.of(Transport.values()));
        boolean isStream = method.mayStayOpen() || method.descriptor().isServerStreaming();
        boolean isJsonStream = transport == Transport.WEBSOCKET || (transport == Transport.GATEWAY && isStream);
        while (true) {
            var generator = new RequestGenerator(random, data, revision, isJsonStream ? 16_000 : 1_500_000);
            var request = generator.generate(method.descriptor().getInputType());
            long ranges = method.descriptor().isClientStreaming() ? 0 : generator.ranges();
            long cost = 1 + data.readCost() * (method.readsAllKeys() ? 1 : ranges);
            long requests = Math.min(MAX_SENT_BYTES / (1 + request.getSerializedSize()), MAX_READ_COST / cost);
            boolean hasPassword = request.getDescriptorForType().findFieldByName("password") != null;
            requests = Math.min(requests, hasPassword ? MAX_PASSWORDS : MAX_REQUESTS);
            if (requests > 0) {
                int most = transport == Transport.GRPC ? 5_000 : 1_000;
                int clients = Math.clamp(requests, 1, pick(random, List.of(1, 30, 400, 400, most)));
                int repeats = method.descriptor().isClientStreaming() ? pick(random, List.of(1, 1, 5_000)) : 1;
                return new Burst(
                        method,
                        request,
                        transport,
                        clients,
                        Math.clamp(requests / clients, 1, repeats),
                        random.nextInt(3) > 0);
            }
        }
    }

    @Override
    public String toString() {
        var text = TextFormat.shortDebugString(request).replaceAll("[x/]{20,}", "…");
        return "%d %s clients that %s: %d x %s of %d bytes { %.200s}"
                .formatted(
                        clients,
                        transport,
                        reads ? "read" : "do not read",
                        repeats,
                        method.name(),
                        request.getSerializedSize(),
                        text);
    }
}
