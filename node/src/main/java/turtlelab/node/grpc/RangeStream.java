package turtlelab.node.grpc;

import io.grpc.Metadata;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.api.KVGrpc;
import turtlelab.api.RangeRequest;
import turtlelab.api.RangeResponse;
import turtlelab.api.RangeStreamResponse;
import turtlelab.node.grpc.stream.PacedStream;
import turtlelab.node.grpc.stream.ResponseSink;
import turtlelab.node.grpc.stream.StreamServer;

/**
 * etcd 3.7's RangeStream call: a Range in parts, of which the last has the header and the count.
 */
final class RangeStream extends PacedStream<RangeRequest, RangeStreamResponse> {
    private static final Logger LOG = LoggerFactory.getLogger(RangeStream.class);

    private final Rpc<RangeRequest, RangeResponse> range;
    private final Metadata headers;
    private final MemoryReservation memory;

    private RangeStream(
            Rpc<RangeRequest, RangeResponse> range,
            ResponseSink<RangeStreamResponse> sink,
            Metadata headers,
            ResponseMemoryPool responses) {
        super(sink, "range-stream", RangeRequest.getDefaultInstance());
        this.range = range;
        this.headers = headers;
        this.memory = responses.open(sink.buffer().format().copies(), 0);
    }

    /** Serves through the Range among these calls, and so has the same checks. */
    @SuppressWarnings("unchecked") // The method determines the types.
    static StreamServer<RangeRequest, RangeStreamResponse> server(List<Rpc<?, ?>> calls, ResponseMemoryPool responses) {
        var range = (Rpc<RangeRequest, RangeResponse>) calls.stream()
                .filter(it -> it.method().equals(KVGrpc.getRangeMethod()))
                .findFirst()
                .orElseThrow();
        return (sink, headers) -> new RangeStream(range, sink, headers, responses);
    }

    @Override
    protected void serve(RangeRequest request) {
        if (RequestMapper.range(request).options().isSortedOrFiltered()) {
            sink.fail(EtcdError.UNSUPPORTED_RANGE_STREAM);
            return;
        }
        try (memory) {
            switch (range.call().handle(request, headers, memory).join()) {
                case RpcResult.Failed<RangeResponse>(var error) ->
                    sink.fail(ResponseLimitLog.note("RangeStream", error));
                case RpcResult.Ok<RangeResponse>(var last) -> sendAll(last);
            }
        } catch (ClosedChannelException _) {
            LOG.debug("a range stream was closed before it was complete");
        } catch (RuntimeException e) {
            sink.fail(range.error(e));
        }
    }

    @Override
    protected void cancel() {
        memory.abandon();
    }

    private void sendAll(RangeResponse response) throws ClosedChannelException {
        var parts = memory.parts()
                .map(RangeParts::iterator)
                .orElseGet(() -> RangeParts.split(response.getKvsList().iterator()));
        do {
            // A part is read only when it can be sent, so a stalled client holds one.
            awaitReady();
            var part = parts.hasNext() ? parts.next() : RangeResponse.getDefaultInstance();
            if (!parts.hasNext()) {
                part = response.toBuilder().clearKvs().mergeFrom(part).build();
            }
            sink.send(RangeStreamResponse.newBuilder().setRangeResponse(part).build());
        } while (parts.hasNext());
        awaitReady(); // the reservation covers the send buffer
        sink.end();
    }
}
