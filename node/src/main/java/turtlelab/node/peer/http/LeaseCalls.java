package turtlelab.node.peer.http;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.lease.LeaderLine;
import turtlelab.node.lease.LeaseAnswer;
import turtlelab.node.lease.LeaseQuestion;
import turtlelab.node.peer.Problem;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.tls.PortTls;

/**
 * A forwarder of lease requests to the leader's peer port, over HTTP under etcd's paths.
 */
public final class LeaseCalls implements LeaderLine {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseCalls.class);

    private final PortTls tls;
    private final Duration requestTimeout;

    public LeaseCalls(PortTls tls, Duration requestTimeout) {
        this.tls = tls;
        this.requestTimeout = requestTimeout;
    }

    @Override
    public CompletableFuture<Optional<List<LeaseAnswer>>> keepAlive(
            MemberInfo leader, List<Long> leases) {
        return ask(leader, PeerRoutes.KEEPALIVES, LeaseText.ids(leases), LeaseText::readAnswers);
    }

    @Override
    public CompletableFuture<Optional<List<LeaseAnswer>>> timeToLive(
            MemberInfo leader, LeaseQuestion question) {
        return ask(
                leader,
                "/leases/internal",
                LeaseText.question(question),
                text -> LeaseText.readAnswer(text).map(List::of));
    }

    private CompletableFuture<Optional<List<LeaseAnswer>>> ask(
            MemberInfo leader,
            String path,
            String body,
            Function<String, Optional<List<LeaseAnswer>>> read) {
        var request = PeerRequest.post(leader.peerUrls().getFirst() + path, body, requestTimeout);
        return PeerRequest.inBackground(
                () -> {
                    try {
                        var answer = request.call(tls);
                        return answer.status() == 200
                                ? read.apply(answer.body())
                                : Optional.empty();
                    } catch (IOException e) {
                        LOG.debug("no response from {} ({})", request.url(), Problem.of(e));
                        return Optional.empty();
                    }
                });
    }
}
