package turtlelab.node.transport.http;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.base.Json;
import turtlelab.common.http.SimpleHttp;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.HttpUrl;
import turtlelab.node.base.MemberId;
import turtlelab.node.discovery.RemoteCluster;
import turtlelab.node.maintenance.PeerHashClient;
import turtlelab.node.maintenance.corruption.StateHashClient;
import turtlelab.node.member.ClockDriftProber;
import turtlelab.node.member.PromotionForwarder;
import turtlelab.node.state.KvHash;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.state.corruption.StateHashes;
import turtlelab.node.tls.PortTls;
import turtlelab.node.transport.PeerErrors;

/** An HTTP client for other members' peer ports. Each call runs on its own virtual thread. */
public final class PeerHttpClient
        implements RemoteCluster, PromotionForwarder, PeerHashClient, StateHashClient, ClockDriftProber.PeerClocks {
    private static final Logger LOG = LoggerFactory.getLogger(PeerHttpClient.class);

    /** For a member that listens but is busy; a closed port fails at once. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(8);

    private static final Duration HASH_TIMEOUT = Duration.ofMinutes(1);

    private final PortTls tls;
    private final Duration requestTimeout;

    public PeerHttpClient(PortTls tls, Duration requestTimeout) {
        this.tls = tls;
        this.requestTimeout = requestTimeout;
    }

    @Override
    public Optional<ClusterInfo> fetchFirst(List<HttpUrl> peers) {
        var first = new CompletableFuture<Optional<ClusterInfo>>();
        var all = peers.stream().map(peer -> fetchFirst(peer).thenAccept(result -> completeIfPresent(first, result)));
        var _ = CompletableFuture.allOf(all.toArray(CompletableFuture[]::new))
                .whenComplete((_, bug) -> end(first, bug));
        return first.join();
    }

    @Override
    public List<ClusterInfo> fetchAll(List<HttpUrl> peers) {
        var futures = peers.stream().map(this::fetchFirst).toList();
        return futures.stream().flatMap(response -> response.join().stream()).toList();
    }

    private static void end(CompletableFuture<Optional<ClusterInfo>> first, @Nullable Throwable bug) {
        if (bug == null) {
            first.complete(Optional.empty());
        } else {
            first.completeExceptionally(bug);
        }
    }

    private static void completeIfPresent(
            CompletableFuture<Optional<ClusterInfo>> first, Optional<ClusterInfo> result) {
        if (result.isPresent()) {
            first.complete(result);
        }
    }

    @Override
    public CompletableFuture<Reply> promote(MemberInfo leader, MemberId learner) {
        var path = "/members/promote/" + Long.toUnsignedString(learner.value());
        var url = leader.peerUrls().getFirst() + path;
        return PeerRequest.inBackground(() -> {
            try {
                return reply(PeerRequest.post(url, "", requestTimeout).call(tls));
            } catch (IOException e) {
                LOG.warn("the leader did not answer {} ({})", url, PeerErrors.of(e));
                return new Reply(false, Optional.empty());
            }
        });
    }

    @Override
    public CompletableFuture<Optional<KvHash.Hashed>> kvHash(MemberInfo member, long revision) {
        var url = member.peerUrls().getFirst() + "/members/hashkv?revision=" + revision;
        return PeerRequest.inBackground(() -> {
            try {
                var response = PeerRequest.get(url, HASH_TIMEOUT).call(tls);
                return response.status() == 200 ? HashJson.read(response.body()) : Optional.<KvHash.Hashed>empty();
            } catch (IOException e) {
                LOG.info("no checksum from {} ({})", url, PeerErrors.of(e));
                return Optional.<KvHash.Hashed>empty();
            }
        });
    }

    /** Checks the member ID, since another member may have taken over the address. */
    @Override
    public CompletableFuture<Optional<StateHashes>> hashes(
            MemberInfo member, StateHashes.Request request, Duration timeout) {
        var url = member.peerUrls().getFirst() + StateHashCodec.PATH + "?" + StateHashCodec.write(request);
        return PeerRequest.inBackground(() -> {
                    try {
                        var response = PeerRequest.get(url, timeout).call(tls);
                        return response.status() == 200
                                ? StateHashCodec.read(member.id(), response.body())
                                : Optional.<StateHashes>empty();
                    } catch (IOException e) {
                        LOG.debug("no state hashes from {} ({})", url, PeerErrors.of(e));
                        return Optional.<StateHashes>empty();
                    }
                })
                .completeOnTimeout(Optional.empty(), timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public Optional<Instant> readClock(MemberInfo member) {
        var url = member.peerUrls().getFirst() + PeerRoutes.PROBING;
        try {
            var response = PeerRequest.get(url, RESPONSE_TIMEOUT).call(tls);
            return Optional.of(
                    Instant.parse(Json.read(response.body()).path("Now").asText()));
        } catch (IOException | DateTimeParseException e) {
            LOG.debug("no time from {} ({})", url, e.getMessage());
            return Optional.empty();
        }
    }

    private CompletableFuture<Optional<ClusterInfo>> fetchFirst(HttpUrl peer) {
        return PeerRequest.inBackground(() -> {
            try {
                return parseCluster(
                        PeerRequest.get(peer + "/members", RESPONSE_TIMEOUT).call(tls));
            } catch (IOException e) {
                LOG.info("no cluster information from {} ({})", peer, PeerErrors.of(e));
                return Optional.empty();
            }
        });
    }

    private static Optional<ClusterInfo> parseCluster(SimpleHttp.Reply response) {
        var cluster = id(response.clusterId());
        // An empty list comes from a member that is still joining and knows nothing yet.
        var members = PeerMembersJson.read(response.body()).filter(list -> !list.isEmpty());
        return response.status() == 200 && cluster.isPresent() && members.isPresent()
                ? Optional.of(new ClusterInfo(cluster.get(), members.get()))
                : Optional.empty();
    }

    private static Optional<ClusterId> id(String hex) {
        try {
            return Optional.of(ClusterId.ofHex(hex));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static Reply reply(SimpleHttp.Reply response) {
        if (response.status() == 200) {
            return new Reply(true, Optional.empty());
        }
        var rejection = PromotionErrors.read(response.status(), response.body());
        return new Reply(rejection.isPresent(), rejection);
    }
}
