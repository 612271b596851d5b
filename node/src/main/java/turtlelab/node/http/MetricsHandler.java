package turtlelab.node.http;

import io.javalin.http.Context;
import java.io.IOException;
import turtlelab.node.grpc.V3Api;
import turtlelab.node.grpc.server.GrpcTraffic;
import turtlelab.node.http.metrics.MemberMetrics;
import turtlelab.node.http.metrics.MetricsEndpoint;
import turtlelab.node.http.metrics.ProcessMetrics;
import turtlelab.node.http.metrics.RpcMetrics;
import turtlelab.node.http.metrics.StoreMetrics;

/** The handler of {@code /metrics}, which uses etcd's metric names. */
final class MetricsHandler {
    private final MetricsEndpoint endpoint;

    /** Registers its metrics in the registry that other components share. */
    MetricsHandler(ClientServices services, V3Api api, GrpcTraffic traffic) {
        this.endpoint = new MetricsEndpoint(services.registry());
        var member = new MemberMetrics(endpoint, services.replica());
        member.register(services.info());
        member.registerLeases(services.lessor());
        var store = new StoreMetrics(endpoint);
        store.register(services.replica());
        store.register(services.watchHub());
        proposals(services.nodeMetrics());
        traffic(traffic);
        endpoint.gauge(
                "etcd_debugging_auth_revision",
                "The current revision of auth store.",
                () -> services.replica().state().accounts().revision());
        var rpc = new RpcMetrics(endpoint, api);
        rpc.register();
        if (services.info().extensiveMetrics()) {
            rpc.registerLatencies(services.registry());
        }
        ProcessMetrics.addTo(endpoint);
    }

    MetricsEndpoint endpoint() {
        return endpoint;
    }

    void serve(Context request) throws IOException {
        var text = endpoint.scrape(request.queryParams("name[]"));
        request.contentType("text/plain; version=0.0.4; charset=utf-8").result(text);
    }

    private void proposals(NodeMetrics node) {
        endpoint.counter(
                "etcd_server_leader_changes_seen_total", "The number of leader changes seen.", node::leaderChanges);
        endpoint.gauge(
                "etcd_server_proposals_pending",
                "The current number of pending proposals to commit.",
                node::pendingProposals);
        endpoint.counter(
                "etcd_server_proposals_failed_total",
                "The total number of failed proposals seen.",
                node::failedProposals);
    }

    private void traffic(GrpcTraffic traffic) {
        endpoint.counter(
                "etcd_network_client_grpc_received_bytes_total",
                "The total number of bytes received from grpc clients.",
                traffic::receivedBytes);
        endpoint.counter(
                "etcd_network_client_grpc_sent_bytes_total",
                "The total number of bytes sent to grpc clients.",
                traffic::sentBytes);
    }
}
