package turtlelab.node.transport.http;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.lease.LeaseForwarder;
import turtlelab.node.lease.LeaseResult;
import turtlelab.node.lease.TimeToLiveRequest;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.tls.PortTls;
import turtlelab.node.transport.PeerErrors;

/** A forwarder of lease requests to the leader's peer port, over HTTP under etcd's paths. */
public final class HttpLeaseForwarder implements LeaseForwarder {
    private static final Logger LOG = LoggerFactory.getLogger(HttpLeaseForwarder.class);

    private final PortTls tls;
    private final Duration requestTimeout;

    public HttpLeaseForwarder(PortTls tls, Duration requestTimeout) {
        this.tls = tls;
        this.requestTimeout = requestTimeout;
    }

    @Override
    public CompletableFuture<Optional<List<LeaseResult>>> keepAlive(MemberInfo leader, List<Long> leases) {
        return post(leader, PeerRoutes.KEEPALIVES, LeaseTextCodec.ids(leases), LeaseTextCodec::readResults);
    }

    @Override
    public CompletableFuture<Optional<List<LeaseResult>>> timeToLive(MemberInfo leader, TimeToLiveRequest query) {
        return post(
                leader,
                "/leases/internal",
                LeaseTextCodec.request(query),
                text -> LeaseTextCodec.readResult(text).map(List::of));
    }

    private CompletableFuture<Optional<List<LeaseResult>>> post(
            MemberInfo leader, String path, String body, Function<String, Optional<List<LeaseResult>>> read) {
        var request = PeerRequest.post(leader.peerUrls().getFirst() + path, body, requestTimeout);
        return PeerRequest.inBackground(() -> {
            try {
                var response = request.call(tls);
                return response.status() == 200 ? read.apply(response.body()) : Optional.empty();
            } catch (IOException e) {
                LOG.debug("no response from {} ({})", request.url(), PeerErrors.of(e));
                return Optional.empty();
            }
        });
    }
}
