package turtlelab.node.stress.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.util.Random;

/** A generated request of the v3 API. */
record V3Call(ApiMethod method, Message request, long maxRequests) implements ApiCall {
    private static final long MAX_SENT_BYTES = 60_000_000;
    private static final long MAX_READ_COST = 6_000_000_000L;
    private static final int MAX_REQUESTS = 20_000;
    private static final int MAX_PASSWORDS = 300;

    static V3Call generate(Random random, SearchPlan plan, long revision, Burst.Transport transport) {
        if (plan.isSecured() && random.nextInt(6) == 0) {
            return new V3Call(ApiMethod.named("Authenticate"), SearchedNode.LOGIN, MAX_REQUESTS);
        }
        var method = ApiMethod.pick(random);
        if (plan.isSecured() && method.name().equals("AuthDisable")) {
            return generate(random, plan, revision, transport); // It would invalidate the search's own token.
        }
        boolean isStream = method.mayStayOpen() || method.descriptor().isServerStreaming();
        boolean isJsonStream =
                transport == Burst.Transport.WEBSOCKET || (transport == Burst.Transport.HTTP && isStream);
        while (true) {
            var generator = new RequestGenerator(random, plan.data(), revision, isJsonStream ? 16_000 : 1_500_000);
            var request = generator.generate(method.descriptor().getInputType());
            long ranges = method.descriptor().isClientStreaming() ? 0 : generator.ranges();
            long cost = 1 + plan.data().readCost() * (method.readsAllKeys() ? 1 : ranges);
            long requests = Math.min(MAX_SENT_BYTES / (1 + request.getSerializedSize()), MAX_READ_COST / cost);
            boolean hasPassword = request.getDescriptorForType().findFieldByName("password") != null;
            if (requests > 0) {
                return new V3Call(method, request, Math.min(requests, hasPassword ? MAX_PASSWORDS : MAX_REQUESTS));
            }
        }
    }

    @Override
    public String httpMethod() {
        return "POST";
    }

    @Override
    public String httpTarget() {
        return method.gatewayPath();
    }

    @Override
    public byte[] httpBody() throws IOException {
        return JsonFormat.printer()
                .preservingProtoFieldNames()
                .omittingInsignificantWhitespace()
                .print(request)
                .getBytes(UTF_8);
    }

    @Override
    public boolean mayStayOpen() {
        return method.mayStayOpen();
    }

    @Override
    public boolean isConfirmed() {
        return isRepeatable()
                && request.getAllFields().keySet().stream()
                        .noneMatch(it -> it.getName().equals("cancel_request"));
    }

    @Override
    public boolean isRepeatable() {
        return method.descriptor().isClientStreaming();
    }

    @Override
    public String toString() {
        var text = TextFormat.shortDebugString(request).replaceAll("[x/]{20,}", "…");
        return "%s of %d bytes { %.200s}".formatted(method.name(), request.getSerializedSize(), text);
    }
}
