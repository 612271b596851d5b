package turtlelab.node.http.gateway;

import io.grpc.Metadata;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import turtlelab.api.LeaseGrpc;
import turtlelab.api.LeaseKeepAliveRequest;
import turtlelab.api.LeaseKeepAliveResponse;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.grpc.stream.RequireLeaderFilter;
import turtlelab.node.grpc.stream.ResponseSink;
import turtlelab.node.grpc.stream.StreamListener;
import turtlelab.node.grpc.stream.StreamingRpc;
import turtlelab.node.replica.FakeReplica;

/**
 * A streaming call for testing transports. It echoes each ID; 13 fails the call, 666 throws, and
 * 1000 and above sends as many responses as the client accepts.
 */
final class EchoRpc {
    static final String PATH = "/lease/keepalive";
    private static final long FAILS = 13;
    private static final long BUG = 666;
    private static final long FLOOD = 1000;

    final FakeReplica replica = new FakeReplica();
    final RequireLeaderFilter leader = new RequireLeaderFilter(replica);
    final AtomicInteger open = new AtomicInteger();
    final AtomicLong sent = new AtomicLong();
    final AtomicInteger requests = new AtomicInteger();

    StreamingRpc<LeaseKeepAliveRequest, LeaseKeepAliveResponse> rpc() {
        return StreamingRpc.of(LeaseGrpc.getLeaseKeepAliveMethod(), PATH, leader.wrap(this::openStream));
    }

    private StreamListener<LeaseKeepAliveRequest> openStream(
            ResponseSink<LeaseKeepAliveResponse> sink, Metadata headers) {
        open.incrementAndGet();
        return new StreamListener<>() {
            private long left;

            @Override
            public void request(LeaseKeepAliveRequest request) {
                requests.incrementAndGet();
                var id = request.getID();
                if (id == FAILS) {
                    sink.fail(EtcdError.LEASE_NOT_FOUND);
                } else if (id == BUG) {
                    throw new IllegalStateException("on purpose");
                } else {
                    left = id >= FLOOD ? id : 1;
                    answer(id);
                }
            }

            private void answer(long id) {
                for (; left > 0 && sink.isReady(); left--) {
                    sink.send(response(id));
                    sent.incrementAndGet();
                }
                if (left == 0) {
                    sink.requestMore(1);
                }
            }

            @Override
            public void ready() {
                if (left > 0) {
                    answer(FLOOD);
                }
            }

            @Override
            public void halfClosed() {
                if (left == 0) {
                    sink.end();
                }
            }

            @Override
            public void closed() {
                open.decrementAndGet();
            }
        };
    }

    /** The responses of a flood have long numbers, so that fewer of them fill the socket buffers. */
    private static LeaseKeepAliveResponse response(long id) {
        var response = LeaseKeepAliveResponse.newBuilder().setID(id);
        if (id >= FLOOD) {
            response.setTTL(Long.MAX_VALUE);
            response.getHeaderBuilder().setClusterId(-1).setMemberId(-1).setRaftTerm(-1);
        }
        return response.build();
    }
}
