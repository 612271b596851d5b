package turtlelab.node.grpc.watch;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.function.Function;
import turtlelab.api.WatchCreateRequest;
import turtlelab.api.WatchCreateRequest.FilterType;
import turtlelab.api.WatchGrpc;
import turtlelab.api.WatchRequest;
import turtlelab.node.base.Bytes;
import turtlelab.node.grpc.ResponseHeaders;
import turtlelab.node.grpc.auth.AuthGuard;
import turtlelab.node.grpc.stream.PieceLoader;
import turtlelab.node.grpc.stream.ResponseSink;
import turtlelab.node.grpc.stream.StreamListener;
import turtlelab.node.state.auth.RequiredPermission;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.watch.WatchHub;
import turtlelab.node.watch.WatchStreamRequest;

/** etcd's Watch service: one call is a stream of many watches. */
public final class WatchCalls {
    /** The number of requests that may be outstanding on a stream. */
    private static final int REQUEST_WINDOW = 16;

    private static final Bytes FIRST_KEY = Bytes.wrap(new byte[] {0});

    private final AuthGuard guard;
    private final WatchHub watchHub;
    private final WatchWriter writer;
    private final StoredEventsSender stored;

    /**
     * Creates the service.
     *
     * @param fragmentBytes the size above which a response is fragmented, if the client allows it
     */
    public WatchCalls(AuthGuard guard, WatchHub watchHub, PieceLoader loader, int fragmentBytes) {
        this.stored = new StoredEventsSender(guard.replica().state().kv(), loader);
        this.guard = guard;
        this.watchHub = watchHub;
        this.writer = new WatchWriter(new ResponseHeaders(guard.replica()), fragmentBytes);
    }

    /** etcd's Watch method, with pre-encoded responses. */
    public static MethodDescriptor<WatchRequest, WatchReply> method() {
        var original = WatchGrpc.getWatchMethod();
        return original.toBuilder(original.getRequestMarshaller(), WatchReply.MARSHALLER)
                .build();
    }

    /** A client begins a stream. */
    public StreamListener<WatchRequest> open(ResponseSink<WatchReply> sink, Metadata headers) {
        sink.requestMore(REQUEST_WINDOW - 1);
        return new Listener(new WatchSender(sink, writer, stored, watchHub), it -> authorize(it, headers));
    }

    /** Checks permission only on creation, as etcd does: a watch outlives a revoked permission. */
    private WatchStreamRequest authorize(WatchStreamRequest.Create create, Metadata headers) {
        return guard.replica()
                .state()
                .authorizer()
                .rejection(guard.authenticate(headers), RequiredPermission.reading(List.of(create.range())))
                .<WatchStreamRequest>map(WatchStreamRequest.Forbidden::new)
                .orElse(create);
    }

    /** The listener of a watch stream. As in etcd, events continue after a half-close. */
    private record Listener(WatchSender sender, Function<WatchStreamRequest.Create, WatchStreamRequest> authorizer)
            implements StreamListener<WatchRequest> {
        @Override
        public void request(WatchRequest request) {
            var mapped = switch (request.getRequestUnionCase()) {
                case CREATE_REQUEST -> authorizer.apply(create(request.getCreateRequest()));
                case CANCEL_REQUEST ->
                    new WatchStreamRequest.Cancel(request.getCancelRequest().getWatchId());
                case PROGRESS_REQUEST -> new WatchStreamRequest.Progress();
                case REQUESTUNION_NOT_SET -> new WatchStreamRequest.Empty();
            };
            sender.stream().request(mapped);
        }

        @Override
        public void halfClosed() {}

        @Override
        public void ready() {
            sender.resume();
        }

        @Override
        public void closed() {
            sender.close();
        }
    }

    private static WatchStreamRequest.Create create(WatchCreateRequest request) {
        var filters = request.getFiltersList();
        return new WatchStreamRequest.Create(
                range(request.getKey(), request.getRangeEnd()),
                request.getStartRevision(),
                request.getWatchId(),
                new WatchStreamRequest.Options(
                        !filters.contains(FilterType.NOPUT),
                        !filters.contains(FilterType.NODELETE),
                        request.getPrevKv(),
                        request.getFragment(),
                        request.getProgressNotify()));
    }

    /** Unlike in a range request no key means the first one. */
    private static KeyRange range(ByteString key, ByteString end) {
        var from = key.isEmpty() ? FIRST_KEY : Bytes.wrap(key.toByteArray());
        return new KeyRange(from, Bytes.wrap(end.toByteArray()));
    }
}
