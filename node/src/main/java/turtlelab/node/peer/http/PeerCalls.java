package turtlelab.node.peer.http;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.join.cluster.Picture;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.HttpUrl;
import turtlelab.node.base.MemberId;
import turtlelab.node.discovery.RemoteCluster;
import turtlelab.node.grpc.Reply;
import turtlelab.node.maintenance.PeerHashes;
import turtlelab.node.maintenance.compare.PeerSums;
import turtlelab.node.member.LeaderCalls;
import turtlelab.node.peer.Problem;
import turtlelab.node.state.KvHash;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.state.sum.Sums;
import turtlelab.node.tls.PortTls;

/**
 * An HTTP client for other members' peer ports. Each call runs on its own virtual thread.
 */
public final class PeerCalls implements RemoteCluster, LeaderCalls, PeerHashes, PeerSums {
    private static final Logger LOG = LoggerFactory.getLogger(PeerCalls.class);

    /**
 * For a member that listens but is busy; a closed port fails at once.
 */
    private static final Duration ANSWER = Duration.ofSeconds(8);

    private static final Duration HASH = Duration.ofMinutes(1);

    private final PortTls tls;
    private final Duration requestTimeout;

    public PeerCalls(PortTls tls, Duration requestTimeout) {
        this.tls = tls;
        this.requestTimeout = requestTimeout;
    }

    @Override
    public Optional<Picture> ask(List<HttpUrl> peers) {
        var first = new CompletableFuture<Optional<Picture>>();
        var all = peers.stream().map(peer -> ask(peer).thenAccept(told -> tell(first, told)));
        var _ =
                CompletableFuture.allOf(all.toArray(CompletableFuture[]::new))
                        .whenComplete((_, bug) -> end(first, bug));
        return first.join();
    }

    @Override
    public List<Picture> askAll(List<HttpUrl> peers) {
        var asked = peers.stream().map(this::ask).toList();
        return asked.stream().flatMap(answer -> answer.join().stream()).toList();
    }

    private static void end(CompletableFuture<Optional<Picture>> first, @Nullable Throwable bug) {
        if (bug == null) {
            first.complete(Optional.empty());
        } else {
            first.completeExceptionally(bug);
        }
    }

    private static void tell(CompletableFuture<Optional<Picture>> first, Optional<Picture> told) {
        if (told.isPresent()) {
            first.complete(told);
        }
    }

    @Override
    public CompletableFuture<Reply> promote(MemberInfo leader, MemberId learner) {
        var path = "/members/promote/" + Long.toUnsignedString(learner.value());
        var url = leader.peerUrls().getFirst() + path;
        return PeerRequest.inBackground(
                () -> {
                    try {
                        return reply(PeerRequest.post(url, "", requestTimeout).call(tls));
                    } catch (IOException e) {
                        LOG.warn("the leader did not answer {} ({})", url, Problem.of(e));
                        return new Reply(false, Optional.empty());
                    }
                });
    }

    @Override
    public CompletableFuture<Optional<KvHash.Hashed>> kvHash(MemberInfo member, long revision) {
        var url = member.peerUrls().getFirst() + "/members/hashkv?revision=" + revision;
        return PeerRequest.inBackground(
                () -> {
                    try {
                        var answer = PeerRequest.get(url, HASH).call(tls);
                        return answer.status() == 200
                                ? HashJson.read(answer.body())
                                : Optional.<KvHash.Hashed>empty();
                    } catch (IOException e) {
                        LOG.info("no checksum from {} ({})", url, Problem.of(e));
                        return Optional.<KvHash.Hashed>empty();
                    }
                });
    }

    /**
 * Checks the member ID, since another member may have taken over the address.
 */
    @Override
    public CompletableFuture<Optional<Sums>> sums(
            MemberInfo member, Sums.Question question, Duration patience) {
        var url = member.peerUrls().getFirst() + SumsText.PATH + "?" + SumsText.write(question);
        return PeerRequest.inBackground(
                        () -> {
                            try {
                                var answer = PeerRequest.get(url, patience).call(tls);
                                return answer.status() == 200
                                        ? SumsText.read(member.id(), answer.body())
                                        : Optional.<Sums>empty();
                            } catch (IOException e) {
                                LOG.debug("no state hashes from {} ({})", url, Problem.of(e));
                                return Optional.<Sums>empty();
                            }
                        })
                .completeOnTimeout(Optional.empty(), patience.toMillis(), TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<Optional<Picture>> ask(HttpUrl peer) {
        return PeerRequest.inBackground(
                () -> {
                    try {
                        return picture(PeerRequest.get(peer + "/members", ANSWER).call(tls));
                    } catch (IOException e) {
                        LOG.info("no cluster information from {} ({})", peer, Problem.of(e));
                        return Optional.empty();
                    }
                });
    }

    private static Optional<Picture> picture(PeerRequest.Answer answer) {
        var cluster = id(answer.clusterId());
        // An empty list comes from a member that is still joining and knows nothing yet.
        var members = MembersJson.read(answer.body()).filter(list -> !list.isEmpty());
        return answer.status() == 200 && cluster.isPresent() && members.isPresent()
                ? Optional.of(new Picture(cluster.get(), members.get()))
                : Optional.empty();
    }

    private static Optional<ClusterId> id(String hex) {
        try {
            return Optional.of(ClusterId.ofHex(hex));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static Reply reply(PeerRequest.Answer answer) {
        if (answer.status() == 200) {
            return new Reply(true, Optional.empty());
        }
        var rejection = PromotionTexts.read(answer.status(), answer.body());
        return new Reply(rejection.isPresent(), rejection);
    }
}
