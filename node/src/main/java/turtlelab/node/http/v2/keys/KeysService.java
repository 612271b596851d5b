package turtlelab.node.http.v2.keys;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import turtlelab.node.auth.V2Authorizer;
import turtlelab.node.auth.V2Credentials;
import turtlelab.node.base.TimeSource;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.http.v2.wire.GoForm;
import turtlelab.node.http.v2.wire.RaftFailures;
import turtlelab.node.http.v2.wire.V2ResponseBudget;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Outcome.Reason;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.v2.V2Code;
import turtlelab.node.state.v2.V2Command;
import turtlelab.node.state.v2.V2Path;
import turtlelab.node.state.v2.V2Result;

/** The transport-independent implementation of {@code /v2/keys}. Thread-safe. */
public final class KeysService {
    private final Replica replica;
    private final TimeSource time;
    private final V2Authorizer guard;
    private final ReadCounts reads;
    private final V2ResponseBudget responses;
    private final RequestCounts requests = new RequestCounts();

    public KeysService(
            Replica replica, TimeSource time, V2Authorizer guard, ReadCounts reads, V2ResponseBudget responses) {
        this.responses = responses;
        this.replica = replica;
        this.time = time;
        this.guard = guard;
        this.reads = reads;
    }

    /**
     * An unvalidated request.
     *
     * @param key the path after {@code /v2/keys}, decoded but not normalized
     */
    public record RawRequest(String method, String key, GoForm form, V2Credentials caller) {
        private boolean isRead() {
            return method.equals("GET") || method.equals("HEAD");
        }
    }

    /** How a request is answered. */
    public sealed interface Response {
        /** An immediate reply. */
        record Ready(KeysReply reply) implements Response {}

        /**
         * A reply after consensus or the replica's deadline. The consumer builds the reply, to keep
         * that work off the thread that completes the future.
         */
        record Later(CompletableFuture<Supplier<KeysReply>> reply) implements Response {}

        /** A watch, which needs a transport that can wait for events. */
        record Events(KeysRequest request) implements Response {}
    }

    /**
     * Replies or starts a Raft operation. Never blocks while authentication is off; checking a
     * password is slow.
     */
    public Response handle(RawRequest raw) throws InterruptedException {
        var method = raw.method();
        var path = V2Path.clean(raw.key());
        return switch (KeysParameters.check(method, path, raw.form())) {
            case KeysParameters.Checked.Bad(var code, var cause) ->
                new Response.Ready(KeysReply.refused(replica, code, cause));
            case KeysParameters.Checked.Good(var request)
            when !isAllowed(raw, request) ->
                new Response.Ready(KeysReply.refused(replica, V2Code.UNAUTHORIZED, "Insufficient credentials"));
            case KeysParameters.Checked.Good(var request) -> serve(method, request);
        };
    }

    /** The counters of received and failed requests. */
    public RequestCounts requests() {
        return requests;
    }

    private Response serve(String method, KeysRequest request) {
        var flags = request.flags();
        var counted = flags.quorum() && method.equals("GET") ? "QGET" : method;
        if (!flags.waiting()) {
            requests.received(counted);
        }
        return switch (method) {
            case "PUT" -> write(counted, request, KeysCommands.put(request, time.now()));
            case "POST" -> write(counted, request, KeysCommands.post(request, time.now()));
            case "DELETE" -> write(counted, request, KeysCommands.delete(request));
            default -> read(counted, request);
        };
    }

    /** The reply when the replica misses its own deadline. */
    KeysReply timedOut() {
        return failed(Reason.TIMED_OUT);
    }

    /** etcd matches permissions against the path without normalizing it. */
    private boolean isAllowed(RawRequest raw, KeysRequest request) throws InterruptedException {
        return guard.mayAccess(
                raw.caller(), new V2Authorizer.Access(raw.key(), request.flags().recursive(), !raw.isRead()));
    }

    private Response read(String method, KeysRequest request) {
        var flags = request.flags();
        if (flags.waiting() && !flags.quorum()) { // A quorum read never waits, as in etcd.
            return new Response.Events(request);
        }
        if (!flags.quorum()) {
            return new Response.Ready(requests.completed(method, get(request)));
        }
        return new Response.Later(replica.readIndex()
                .thenApply(point -> () -> requests.completed(method, confirmed(point, request))));
    }

    private KeysReply confirmed(Outcome.ReadIndex point, KeysRequest request) {
        if (point.refusal().isPresent()) {
            return KeysReply.failed(replica, RaftFailures.text(point.refusal().get()));
        }
        return point.timedOut() ? timedOut() : get(request);
    }

    private KeysReply get(KeysRequest request) {
        var result = lookUp(request);
        reads.count(result, request.flags().recursive());
        return replyTo(request, result);
    }

    private V2Result lookUp(KeysRequest request) {
        var flags = request.flags();
        return replica.state().v2().get(request.path(), flags.recursive(), flags.sorted());
    }

    private KeysReply replyTo(KeysRequest read, V2Result result) {
        return KeysReply.result(replica, result, false, time.now()).withReread(() -> replyTo(read, lookUp(read)));
    }

    private Response write(String method, KeysRequest request, V2Command command) {
        boolean returnsValues = method.equals("DELETE") || !request.flags().noValueOnSuccess();
        if (returnsValues && !responses.mayWait()) { // It cannot be refused once it is applied.
            return new Response.Ready(requests.completed(method, KeysReply.tooManyWaiting(replica)));
        }
        return new Response.Later(replica.execute(new Command.V2(command))
                .thenApply(outcome -> () -> requests.completed(method, written(outcome, request))));
    }

    private KeysReply written(Outcome outcome, KeysRequest request) {
        return switch (outcome) {
            case Outcome.Applied(ApplyResult.V2(var result), var _, var _) ->
                KeysReply.result(replica, result, request.flags().noValueOnSuccess(), time.now());
            case Outcome.Applied(ApplyResult.Refused(var why), var _, var _) ->
                KeysReply.refused(
                        replica, V2Code.INVALID_FORM, EtcdError.of(why).text());
            case Outcome.Applied(var other, var _, var _) ->
                throw new IllegalStateException("unexpected result of a v2 command: " + other);
            case Outcome.NotApplied(var refusal) -> KeysReply.failed(replica, RaftFailures.text(refusal));
            case Outcome.Unknown(var reason) -> failed(reason);
        };
    }

    private KeysReply failed(Reason reason) {
        return KeysReply.failed(replica, RaftFailures.text(reason));
    }
}
