package turtlelab.etcdctl.v3.watch;

import com.google.protobuf.ByteString;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import turtlelab.api.DeleteRangeRequest;
import turtlelab.api.Event;
import turtlelab.api.KVGrpc;
import turtlelab.api.KeyValue;
import turtlelab.api.PutRequest;
import turtlelab.api.RangeRequest;
import turtlelab.api.RequestOp;
import turtlelab.api.TxnRequest;
import turtlelab.api.WatchResponse;
import turtlelab.common.base.Clock;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.client.GrpcClusterFactory;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.v3.CtlErrors;
import turtlelab.etcdctl.v3.CtlKeyRange;

/**
 * {@code make-mirror}: copies keys to another cluster at one revision, then replays each revision
 * as a transaction, until it is interrupted or either cluster fails.
 */
public final class MirrorCommand {

    private static final int PAGE = 1000;

    /** The limit of operations in a transaction. */
    private static final int MAX_TXN_OPS = 128;

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(30);

    private final GrpcClusterFactory source;
    private final Function<String, GrpcClusterFactory> opener;
    private final PrintStream out;
    private final Clock time;
    private final AtomicLong copied = new AtomicLong();

    /**
     * Creates the command.
     *
     * @param opener connects to the cluster at one endpoint
     * @param out periodically receives the number of copied changes
     */
    public MirrorCommand(
            GrpcClusterFactory source, Function<String, GrpcClusterFactory> opener, PrintStream out, Clock time) {
        this.source = source;
        this.opener = opener;
        this.out = out;
        this.time = time;
    }

    /** Mirrors. */
    public void run(ParsedFlags flags) throws GrpcCallException, InterruptedException {
        if (flags.args().size() != 1) {
            throw CtlErrors.badArguments("make-mirror takes one destination argument");
        }
        var reporter = Thread.ofVirtual().name("mirror-progress").start(this::reportProgress);
        try (var destination = opener.apply(flags.args().getFirst()).withTimeout()) {
            var copy = Copy.of(flags, destination);
            long first = flags.number("rev", 0);
            long revision = first > 1 ? first - 1 : copyAll(copy);
            new ResumingWatch(
                            source,
                            time,
                            WatchOptions.changes(copy.range(), revision),
                            (response, cancelReason) -> follow(copy, response, cancelReason))
                    .run();
        } finally {
            reporter.interrupt();
        }
    }

    private void reportProgress() {
        try {
            while (true) {
                time.pause(REPORT_INTERVAL);
                out.println(copied.get());
            }
        } catch (InterruptedException _) { // the mirror has stopped
            return;
        }
    }

    /** Copies what is there, in pages of one revision, which it returns. */
    private long copyAll(Copy copy) throws GrpcCallException {
        var range = copy.range();
        var request = RangeRequest.newBuilder().setKey(range.from()).setRangeEnd(range.end());
        request.setLimit(PAGE);
        try (var cluster = source.withoutTimeout()) {
            while (true) {
                var pageRequest = request.build();
                var page =
                        cluster.read(channel -> KVGrpc.newBlockingStub(channel).range(pageRequest));
                for (var pair : page.getKvsList()) {
                    copy.put(pair);
                    copied.incrementAndGet();
                }
                if (request.getRevision() == 0) {
                    request.setRevision(page.getHeader().getRevision());
                }
                if (!page.getMore()) {
                    return request.getRevision();
                }
                var last = page.getKvs(page.getKvsCount() - 1).getKey();
                request.setKey(last.concat(ByteString.copyFrom(new byte[] {0})));
            }
        }
    }

    private void follow(Copy copy, WatchResponse response, String cancelReason) {
        if (!cancelReason.isEmpty()) {
            throw new CtlException(CtlErrors.FAILED, "Error: " + cancelReason);
        }
        try {
            copy.replay(response.getEventsList());
            copied.addAndGet(response.getEventsCount());
        } catch (GrpcCallException e) {
            throw CtlErrors.of(e, copy.destination());
        }
    }

    /** Where keys go, and under which names. */
    private record Copy(ByteString prefix, ByteString destPrefix, GrpcCluster destination, long maxTxnOps) {

        static Copy of(ParsedFlags flags, GrpcCluster destination) {
            var prefix = flags.text("prefix", "");
            var destPrefix = flags.text("dest-prefix", "");
            boolean isCut = flags.isOn("no-dest-prefix");
            if (isCut && !destPrefix.isEmpty()) {
                throw CtlErrors.badArguments(
                        "`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one");
            }
            var kept = destPrefix.isEmpty() && !isCut ? prefix : destPrefix;
            return new Copy(
                    ByteString.copyFromUtf8(prefix),
                    ByteString.copyFromUtf8(kept),
                    destination,
                    flags.number("max-txn-ops", MAX_TXN_OPS));
        }

        CtlKeyRange range() {
            return CtlKeyRange.prefix(prefix);
        }

        private ByteString renamed(ByteString key) {
            return destPrefix.concat(key.substring(prefix.size()));
        }

        private PutRequest request(KeyValue pair) {
            return PutRequest.newBuilder()
                    .setKey(renamed(pair.getKey()))
                    .setValue(pair.getValue())
                    .build();
        }

        void put(KeyValue pair) throws GrpcCallException {
            var request = request(pair);
            destination.write(channel -> KVGrpc.newBlockingStub(channel).put(request));
        }

        /** Replays events, one transaction per revision unless that exceeds the limit. */
        void replay(List<Event> events) throws GrpcCallException {
            var batch = new ArrayList<RequestOp>();
            long revision = 0;
            for (var event : events) {
                boolean isNew = event.getKv().getModRevision() != revision;
                if (!batch.isEmpty() && (isNew || batch.size() == maxTxnOps)) {
                    commit(batch);
                    batch.clear();
                }
                revision = event.getKv().getModRevision();
                batch.add(operation(event));
            }
            if (!batch.isEmpty()) {
                commit(batch);
            }
        }

        private RequestOp operation(Event event) {
            var pair = event.getKv();
            if (event.getType() == Event.EventType.DELETE) {
                var delete = DeleteRangeRequest.newBuilder().setKey(renamed(pair.getKey()));
                return RequestOp.newBuilder().setRequestDeleteRange(delete).build();
            }
            return RequestOp.newBuilder().setRequestPut(request(pair)).build();
        }

        private void commit(List<RequestOp> operations) throws GrpcCallException {
            var txn = TxnRequest.newBuilder().addAllSuccess(operations).build();
            destination.write(channel -> KVGrpc.newBlockingStub(channel).txn(txn));
        }
    }
}
