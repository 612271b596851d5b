package turtlelab.etcdctl.v2.client;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.LightJson;
import turtlelab.etcdctl.client.EndpointResolver;
import turtlelab.etcdctl.client.V2MemberInfo;
import turtlelab.etcdctl.http.HttpTransport;
import turtlelab.etcdctl.http.NoReplyException;
import turtlelab.etcdctl.http.V2HttpRequest;
import turtlelab.etcdctl.http.V2Reply;
import turtlelab.etcdctl.http.V2Response;
import turtlelab.etcdctl.http.V2StreamingReply;

/**
 * A v2 client that tries its endpoints in order and stays with the first that responds. If none
 * does, they are resolved again.
 */
public final class V2ClusterClient {

    private static final int OK = 200;
    private static final int INTERNAL_ERROR = 500;
    private static final int UNAVAILABLE = 503;

    private static final Comparator<V2MemberInfo> BY_ID =
            Comparator.comparingInt((V2MemberInfo it) -> it.id().length()).thenComparing(V2MemberInfo::id);

    private final HttpTransport transport;
    private final Optional<Deadline> deadline;
    private final Consumer<String> debug;
    private EndpointResolver resolver;
    private int first;

    /**
     * Creates a client.
     *
     * @param resolver URLs without a path
     * @param deadline for all requests except watches
     * @param debug receives each request as a curl command
     */
    V2ClusterClient(
            HttpTransport transport, EndpointResolver resolver, Optional<Deadline> deadline, Consumer<String> debug) {
        this.transport = transport;
        this.resolver = resolver;
        this.deadline = deadline;
        this.debug = debug;
    }

    public List<String> endpoints() {
        return resolver.known();
    }

    /** Switches to all client URLs that the members advertise. */
    void sync(UnaryOperator<String> route) throws V2UnavailableException {
        var published = members().stream()
                .flatMap(it -> it.clientUrls().stream())
                .map(route)
                .toList();
        if (!published.isEmpty()) {
            first = Math.max(0, published.indexOf(endpoints().get(first)));
            resolver = new EndpointResolver(published, resolver.lookup());
        }
    }

    /** The members by ascending ID. */
    public List<V2MemberInfo> members() throws V2UnavailableException {
        var reply = send(V2HttpRequest.get("/v2/members"));
        if (reply.status() != OK) {
            throw V2UnavailableException.unexpected(reply, hint(reply));
        }
        return LightJson.parse(reply.body()).stream()
                .flatMap(it -> it.at("members").items().stream())
                .map(V2ClusterClient::member)
                .sorted(BY_ID)
                .toList();
    }

    public static V2MemberInfo member(LightJson json) {
        return new V2MemberInfo(
                json.at("id").text(),
                json.at("name").text(),
                json.at("peerURLs").texts(),
                json.at("clientURLs").texts());
    }

    /** Sends a request with failover. A write fails over only if it cannot have been applied. */
    public V2Reply send(V2HttpRequest request) throws V2UnavailableException {
        return withFailover(request, it -> DeadlineSender.send(transport, it, request, deadline));
    }

    /** Opens a long poll with failover and returns once the headers arrive. No deadline applies. */
    public V2StreamingReply watch(V2HttpRequest request) throws V2UnavailableException, InterruptedException {
        return withFailover(request, it -> transport.longPoll(it, request));
    }

    /** A request to one endpoint. */
    private interface Attempt<T extends V2Response, X extends Exception> {
        T send(String endpoint) throws NoReplyException, V2UnavailableException, X;
    }

    private <T extends V2Response, X extends Exception> T withFailover(V2HttpRequest request, Attempt<T, X> attempt)
            throws V2UnavailableException, X {
        var failures = new ArrayList<String>();
        var response = tryEach(request, attempt, failures);
        if (response.isEmpty() && refreshEndpoints()) {
            response = tryEach(request, attempt, failures);
        }
        return response.orElseThrow(() -> V2UnavailableException.of(failures));
    }

    /** Resolves the endpoints again; returns whether any is new. */
    private boolean refreshEndpoints() {
        var before = endpoints();
        resolver = resolver.refresh();
        first = 0;
        return !before.containsAll(endpoints());
    }

    private <T extends V2Response, X extends Exception> Optional<T> tryEach(
            V2HttpRequest request, Attempt<T, X> attempt, List<String> failures) throws V2UnavailableException, X {
        var endpoints = endpoints();
        for (int i = 0; i < endpoints.size(); i++) {
            int index = (first + i) % endpoints.size();
            var endpoint = endpoints.get(index);
            debug.accept("cURL Command: " + request.asCurl(endpoint));
            try {
                var response = attempt.send(endpoint);
                if (!response.isServerFailure()) {
                    first = index;
                    return Optional.of(response);
                }
                failures.add(serverFailure(endpoint, response.status()));
                if (response.status() != UNAVAILABLE && !request.isRetryable()) {
                    throw V2UnavailableException.of(failures);
                }
            } catch (NoReplyException e) {
                failures.add(e.text());
                if (e.wasSent() && !request.isRetryable()) throw V2UnavailableException.of(failures);
            }
        }
        return Optional.empty();
    }

    private static String serverFailure(String endpoint, int status) {
        return switch (status) {
            case INTERNAL_ERROR, UNAVAILABLE -> "client: etcd member " + endpoint + " has no leader";
            default -> "client: etcd member %s returns server error [%d]".formatted(endpoint, status);
        };
    }

    /** Sends to this endpoint only. */
    public V2Reply sendTo(String endpoint, V2HttpRequest request) throws NoReplyException {
        return transport.execute(endpoint, request);
    }

    /** Explains a response that is not JSON. */
    public String explainNoJson(V2Reply reply) {
        return "client: response is invalid json. The endpoint is probably not valid etcd cluster endpoint"
                + hint(reply);
    }

    private String hint(V2Reply reply) {
        if (endpoints().stream().anyMatch(it -> it.endsWith(":2380"))) {
            return "\nhint: 2380 is the peer port; clients use 2379";
        }
        boolean hasPath = endpoints().stream().anyMatch(it -> it.matches(".*[^/:]/[^/].*"));
        return reply.status() == 404 && !hasPath
                ? "\nhint: the v2 API is off, and etcd 3.6 has none: use v3, such as `endpoint health`, `put` and `get`"
                : "";
    }
}
