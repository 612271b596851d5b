package turtlelab.ctl.v2.call;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import turtlelab.ctl.client.Member;
import turtlelab.ctl.client.Whereabouts;
import turtlelab.ctl.wire.Answered;
import turtlelab.ctl.wire.Json;
import turtlelab.ctl.wire.LongPoll;
import turtlelab.ctl.wire.NoReply;
import turtlelab.ctl.wire.Opened;
import turtlelab.ctl.wire.Reply;
import turtlelab.ctl.wire.Request;
import turtlelab.ctl.wire.Wire;
import turtlelab.join.base.Deadline;

/**
 * A v2 client that tries its endpoints in order and stays with the first that responds. If none does, they are resolved again.
 */
public final class Cluster {

    private static final int OK = 200;
    private static final int INTERNAL_ERROR = 500;
    private static final int UNAVAILABLE = 503;

    private static final Comparator<Member> BY_ID =
            Comparator.comparingInt((Member it) -> it.id().length()).thenComparing(Member::id);

    private final Wire wire;
    private final Optional<Deadline> deadline;
    private final Consumer<String> debug;
    private Whereabouts whereabouts;
    private int first;
    private Optional<LongPoll> longPoll = Optional.empty();

    /**
 * Creates a client.
 * @param whereabouts URLs without a path
 * @param deadline for all requests except watches
 * @param debug receives each request as a curl command
 */
    Cluster(
            Wire wire,
            Whereabouts whereabouts,
            Optional<Deadline> deadline,
            Consumer<String> debug) {
        this.wire = wire;
        this.whereabouts = whereabouts;
        this.deadline = deadline;
        this.debug = debug;
    }

    public List<String> endpoints() {
        return whereabouts.known();
    }

    /**
 * Switches to all client URLs that the members advertise.
 */
    void sync(UnaryOperator<String> route) throws NoCluster {
        var published =
                members().stream().flatMap(it -> it.clientUrls().stream()).map(route).toList();
        if (!published.isEmpty()) {
            first = Math.max(0, published.indexOf(endpoints().get(first)));
            whereabouts = new Whereabouts(published, whereabouts.anew());
        }
    }

    /** The members by ascending ID. */
    public List<Member> members() throws NoCluster {
        var reply = ask(Request.get("/v2/members"));
        if (reply.status() != OK) {
            throw NoCluster.unexpected(reply, portHint());
        }
        return Json.parse(reply.body()).stream()
                .flatMap(it -> it.at("members").items().stream())
                .map(Cluster::member)
                .sorted(BY_ID)
                .toList();
    }

    public static Member member(Json json) {
        return new Member(
                json.at("id").text(),
                json.at("name").text(),
                json.at("peerURLs").texts(),
                json.at("clientURLs").texts());
    }

    /**
 * Sends a request with failover. A write fails over only if it cannot have been applied.
 */
    public Reply ask(Request request) throws NoCluster {
        return untilOneAnswers(request, it -> InTime.ask(wire, it, request, deadline));
    }

    /**
 * Opens a long poll with failover and returns once the headers arrive. No deadline applies.
 */
    public Opened watch(Request request) throws NoCluster, InterruptedException {
        var poll = longPoll.orElseGet(() -> new LongPoll(wire));
        longPoll = Optional.of(poll);
        return untilOneAnswers(request, it -> poll.ask(it, request));
    }

    /**
 * A request to one endpoint.
 */
    private interface Asking<T extends Answered, X extends Exception> {
        T ask(String endpoint) throws NoReply, NoCluster, X;
    }

    private <T extends Answered, X extends Exception> T untilOneAnswers(
            Request request, Asking<T, X> asking) throws NoCluster, X {
        var failures = new ArrayList<String>();
        var answer = one(request, asking, failures);
        if (answer.isEmpty() && isToldOfOthers()) {
            answer = one(request, asking, failures);
        }
        return answer.orElseThrow(() -> NoCluster.of(failures));
    }

    /**
 * Resolves the endpoints again; returns whether any is new.
 */
    private boolean isToldOfOthers() {
        var before = endpoints();
        whereabouts = whereabouts.again();
        first = 0;
        return !before.containsAll(endpoints());
    }

    private <T extends Answered, X extends Exception> Optional<T> one(
            Request request, Asking<T, X> asking, List<String> failures) throws NoCluster, X {
        var endpoints = endpoints();
        for (int i = 0; i < endpoints.size(); i++) {
            int place = (first + i) % endpoints.size();
            var endpoint = endpoints.get(place);
            debug.accept("cURL Command: " + request.asCurl(endpoint));
            try {
                var answer = asking.ask(endpoint);
                if (!answer.isServerFailure()) {
                    first = place;
                    return Optional.of(answer);
                }
                failures.add(serverFailure(endpoint, answer.status()));
                if (answer.status() != UNAVAILABLE && !request.mayBeRepeated()) {
                    throw NoCluster.of(failures);
                }
            } catch (NoReply e) {
                failures.add(e.text());
                if (e.wasSent() && !request.mayBeRepeated()) throw NoCluster.of(failures);
            }
        }
        return Optional.empty();
    }

    private static String serverFailure(String endpoint, int status) {
        return switch (status) {
            case INTERNAL_ERROR, UNAVAILABLE ->
                    "client: etcd member " + endpoint + " has no leader";
            default ->
                    "client: etcd member %s returns server error [%d]".formatted(endpoint, status);
        };
    }

    /**
 * Sends to this endpoint only.
 */
    public Reply askOnly(String endpoint, Request request) throws NoReply {
        return wire.ask(endpoint, request);
    }

    /**
 * Explains a response that is not JSON.
 */
    public String explainNoJson() {
        return "client: response is invalid json."
                + " The endpoint is probably not valid etcd cluster endpoint"
                + portHint();
    }

    private String portHint() {
        return endpoints().stream().anyMatch(it -> it.endsWith(":2380"))
                ? "\nhint: 2380 is the peer port; clients use 2379"
                : "";
    }
}
