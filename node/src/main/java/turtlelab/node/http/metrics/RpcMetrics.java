package turtlelab.node.http.metrics;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import turtlelab.node.grpc.CallCounter;
import turtlelab.node.grpc.V3Api;

/** Metrics of v3 RPCs, over gRPC and the gateway, in the format of grpc-prometheus. */
public final class RpcMetrics {
    private static final String[] LABELS = {"grpc_type", "grpc_service", "grpc_method"};

    private final MetricsEndpoint metrics;
    private final List<Call> calls;

    public RpcMetrics(MetricsEndpoint metrics, V3Api api) {
        this.metrics = metrics;
        this.calls = Stream.concat(
                        api.unary().stream().map(call -> new Call(call.method(), call.counter())),
                        api.streaming().stream().map(call -> new Call(call.method(), call.counter())))
                .toList();
    }

    /** A unary or streaming method and its counters. */
    private record Call(MethodDescriptor<?, ?> method, CallCounter counter) {
        String[] labels(String... more) {
            var type = switch (method.getType()) {
                case UNARY, UNKNOWN -> "unary";
                case CLIENT_STREAMING -> "client_stream";
                case SERVER_STREAMING -> "server_stream";
                case BIDI_STREAMING -> "bidi_stream";
            };
            var service = String.valueOf(method.getServiceName());
            var name = String.valueOf(method.getBareMethodName());
            return Stream.concat(Stream.of(type, service, name), Stream.of(more))
                    .toArray(String[]::new);
        }
    }

    /** Registers the metrics. */
    public void register() {
        perMethod("grpc_server_started_total", "Total number of RPCs started on the server.", CallCounter::started);
        perMethod(
                "grpc_server_msg_received_total",
                "Total number of RPC stream messages received on the server.",
                CallCounter::received);
        perMethod(
                "grpc_server_msg_sent_total",
                "Total number of gRPC stream messages sent by the server.",
                CallCounter::sent);
        metrics.counters(
                "grpc_server_handled_total",
                "Total number of RPCs completed on the server, regardless of success or failure.",
                values -> calls.forEach(call -> handled(values, call)),
                "grpc_type",
                "grpc_service",
                "grpc_method",
                "grpc_code");
    }

    /** Starts measuring the latency of unary calls. */
    public void registerLatencies(PrometheusRegistry registry) {
        var latencies = Histogram.builder()
                .name("grpc_server_handling_seconds")
                .help("Latency of unary RPCs.")
                .labelNames(LABELS)
                .classicOnly()
                .register(registry);
        calls.stream()
                .filter(it -> it.method.getType() == MethodDescriptor.MethodType.UNARY)
                .forEach(it -> it.counter.timeWith(
                        () -> latencies.labelValues(it.labels()).startTimer()::close));
    }

    private void perMethod(String name, String help, ToLongFunction<CallCounter> count) {
        metrics.counters(
                name,
                help,
                values -> calls.forEach(call -> values.call((double) count.applyAsLong(call.counter), call.labels())),
                LABELS);
    }

    private static void handled(CounterWithCallback.Callback values, Call call) {
        for (var code : Status.Code.values()) {
            long count = call.counter.handled(code);
            if (count > 0 || code == Status.Code.OK) {
                values.call((double) count, call.labels(goName(code)));
            }
        }
    }

    /** Go writes codes in camel case: {@code InvalidArgument}. */
    private static String goName(Status.Code code) {
        if (code == Status.Code.OK) {
            return "OK";
        }
        var name = new StringBuilder();
        for (var word : code.name().split("_", -1)) {
            name.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
        }
        return code == Status.Code.CANCELLED ? "Canceled" : name.toString();
    }
}
