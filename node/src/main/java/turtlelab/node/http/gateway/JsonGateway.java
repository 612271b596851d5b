package turtlelab.node.http.gateway;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.javalin.config.JettyConfig;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import turtlelab.api.RangeResponse;
import turtlelab.node.grpc.RangeParts;
import turtlelab.node.grpc.RequestLimits;
import turtlelab.node.grpc.ResponseMemoryPool;
import turtlelab.node.grpc.Rpc;
import turtlelab.node.grpc.RpcResult;
import turtlelab.node.grpc.V3Api;
import turtlelab.node.http.GoHttpErrors;
import turtlelab.node.http.gateway.websocket.JsonCall;
import turtlelab.node.http.gateway.websocket.JsonResponseWriter;
import turtlelab.node.http.gateway.websocket.WebSocketRoutes;
import turtlelab.node.listener.http.BodyReader;
import turtlelab.node.listener.http.ClientConnection;

/**
 * The JSON gateway: the v3 gRPC calls over HTTP, under every prefix that etcd releases have used.
 * Requests block on virtual threads, with a timeout.
 */
public final class JsonGateway {
    /** Responses of more bytes are written directly instead of being buffered. */
    private static final int MAX_BUFFERED = 64 * 1024;

    private static final List<String> PREFIXES = List.of("/v3", "/v3beta", "/v3alpha");

    /** Lease calls that etcd also serves under their 3.1 paths. */
    private static final Set<String> ALSO_BELOW_KV = Set.of("/lease/revoke", "/lease/timetolive", "/lease/leases");

    private final V3Api api;
    private final RequestLimits limits;
    private final Duration timeout;
    private final List<HandlerType> methods;

    /**
     * Creates the gateway.
     *
     * @param timeout the time for a response that does not wait for memory; longer than the replica's own deadline
     * @param methods all HTTP methods
     */
    public JsonGateway(V3Api api, RequestLimits limits, Duration timeout, List<HandlerType> methods) {
        this.api = api;
        this.limits = limits;
        this.timeout = timeout;
        this.methods = methods;
    }

    /**
     * Registers one route per prefix and method. Routes per call would number a thousand, take a
     * tenth of the startup time and be searched linearly for each request.
     */
    public void addTo(RoutesConfig routes) {
        var calls = calls();
        for (var prefix : PREFIXES) {
            for (var method : methods) {
                routes.addHttpHandler(method, prefix + "/*", request -> serve(request, calls));
            }
        }
    }

    /** The handlers by path. As in etcd, a trailing slash does not match. */
    private Map<String, Handler> calls() {
        var calls = new HashMap<String, Handler>();
        for (var prefix : PREFIXES) {
            for (var call : api.unary()) {
                Handler unary = request -> serve(request, call);
                calls.put(prefix + call.path(), unary);
                if (ALSO_BELOW_KV.contains(call.path())) {
                    calls.put(prefix + "/kv" + call.path(), unary);
                }
            }
            for (var call : api.streaming()) {
                calls.put(
                        prefix + call.path(),
                        new StreamRoute(limit(JsonStreamCall.ofBody(call, api.sendBudget())::serve))::serve);
            }
        }
        return Map.copyOf(calls);
    }

    private static void serve(Context request, Map<String, Handler> calls) throws Exception {
        var call = calls.get(request.path());
        if (call == null) {
            GoHttpErrors.error(request, 404, "Not Found");
        } else if (!request.method().equals(HandlerType.POST)) {
            GoHttpErrors.error(request, 405, "Method Not Allowed");
        } else {
            call.handle(request);
        }
    }

    /** Registers the same calls for WebSocket clients. */
    public void addTo(JettyConfig jetty) {
        var sockets = new WebSocketRoutes(RequestStream.MAX_REQUEST_BYTES);
        for (var prefix : PREFIXES) {
            for (var call : api.unary()) {
                sockets.add(prefix + call.path(), limit(once(call)));
                if (ALSO_BELOW_KV.contains(call.path())) {
                    sockets.add(prefix + "/kv" + call.path(), limit(once(call)));
                }
            }
            for (var call : api.streaming()) {
                sockets.add(prefix + call.path(), limit(JsonStreamCall.ofMessages(call, api.sendBudget())::serve));
            }
        }
        jetty.modifyServletContextHandler(sockets::addTo);
    }

    private JsonCall limit(JsonCall call) {
        return new LimitedCall(call, api.openStreams());
    }

    /** Responds to the first request only. */
    private <Q extends Message, A extends Message> JsonCall once(Rpc<Q, A> call) {
        return (body, headers, responses) -> {
            try {
                var request = new RequestStream<>(body, call.method()).next();
                if (request.isPresent()) {
                    respond(call, request.get(), headers, responses);
                }
            } catch (BadJsonException e) {
                fail(responses, Status.Code.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
            }
        };
    }

    private <Q extends Message, A extends Message> void respond(
            Rpc<Q, A> rpc, Q request, Map<String, String> headers, JsonResponseWriter responses)
            throws IOException, InterruptedException {
        try (var call = new UnaryCall(
                api.responses(), 0, timeout, responses.connection(), () -> responses.isDisconnected(true))) {
            switch (call.invoke(rpc, request, headers, OptionalLong.empty())) {
                case RpcResult.Ok<A>(var message) -> {
                    var parts = call.parts();
                    if (parts.isPresent()) {
                        JsonResponse.write((RangeResponse) message, parts.get(), responses);
                    } else {
                        responses.write(JsonResponse.of(message));
                    }
                }
                case RpcResult.Failed<A>(var error) -> fail(responses, error.code(), error.text());
            }
        }
    }

    private static void fail(JsonResponseWriter responses, Status.Code code, String text)
            throws IOException, InterruptedException {
        responses.fail(JsonResponse.httpStatus(code), JsonResponse.error(code, text));
    }

    private <Q extends Message, A extends Message> void serve(Context request, Rpc<Q, A> rpc)
            throws IOException, InterruptedException {
        var connection = ClientConnection.of(request.req());
        try (var call = new UnaryCall(
                api.responses(), ResponseMemoryPool.HTTP_CALL_BYTES, timeout, connection, connection::isDisconnected)) {
            var result = readAndInvoke(request, rpc, call);
            BodyReader.release(request);
            if (result.isEmpty()) {
                return;
            }
            switch (result.get()) {
                case RpcResult.Ok<A>(var message) -> writeResponse(request, message, call.parts());
                case RpcResult.Failed<A>(var error) -> fail(request, error.code(), error.text());
            }
        }
    }

    /** Returns nothing after it has refused the request. The body does not outlive this method. */
    private <Q extends Message, A extends Message> Optional<RpcResult<A>> readAndInvoke(
            Context request, Rpc<Q, A> rpc, UnaryCall call) throws IOException, InterruptedException {
        int maxBytes = 2 * limits.maxMessageBytes();
        byte[] body = BodyReader.read(request, maxBytes + 1);
        if (body.length > maxBytes) {
            tooLarge(request, body.length);
            return Optional.empty();
        }
        try {
            var limit = GrpcTimeout.nanos(request.header(GrpcTimeout.HEADER));
            var message = JsonRequest.read(body, rpc.method());
            if (message.getSerializedSize() <= limits.maxMessageBytes()) {
                return Optional.of(call.invoke(rpc, message, request.headerMap(), limit));
            }
            tooLarge(request, message.getSerializedSize());
        } catch (BadJsonException e) {
            fail(request, e.code(), String.valueOf(e.getMessage()));
        }
        return Optional.empty();
    }

    private static void writeResponse(Context request, Message message, Optional<RangeParts> parts) throws IOException {
        var text = JsonResponse.encode(List.of(message));
        request.header("Grpc-Metadata-Content-Type", "application/grpc").contentType("application/json");
        if (parts.isPresent()) {
            JsonResponse.write(
                    (RangeResponse) message, parts.get(), request.res().getOutputStream());
        } else if (text.size() <= MAX_BUFFERED) {
            request.result(text.toByteArray());
        } else {
            request.res().setContentLength(text.size());
            text.writeTo(request.res().getOutputStream()); // Keeps the reservation until written.
        }
    }

    private void tooLarge(Context request, int size) {
        var text = "grpc: received message larger than max (%d vs. %d)";
        fail(request, Status.Code.RESOURCE_EXHAUSTED, String.format(text, size, limits.maxMessageBytes()));
    }

    private static void fail(Context request, Status.Code code, String text) {
        request.status(JsonResponse.httpStatus(code))
                .contentType("application/json")
                .result(JsonResponse.error(code, text).getBytes(StandardCharsets.UTF_8));
    }
}
