package turtlelab.node.member;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.MemberIds;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.UrlSet;
import turtlelab.node.consensus.ChangeRefusal;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.member.MemberService.Response.AlreadyRemoved;
import turtlelab.node.member.MemberService.Response.Changed;
import turtlelab.node.member.MemberService.Response.Failed;
import turtlelab.node.member.MemberService.Response.Refused;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.MemberTable;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.state.Rejection;

/** The membership service on top of the replica. Thread-safe; never blocks. */
public final class ReplicatedMembers implements MemberService {
    /** The number and delay of retries while another change is in progress. */
    private static final int MAX_RETRIES = 15;

    private static final Executor RETRY_DELAY = CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);

    private final Replica replica;
    private final ReconfigurationGuard guard;
    private final PromotionForwarder forwarder;
    private final TimeSource time;
    private final LongAdder promotions = new LongAdder();

    /** The dependencies other than the replica. */
    public record Dependencies(PeerConnectivity connectivity, PromotionForwarder forwarder, TimeSource time) {}

    /**
     * Members of a replica.
     *
     * @param strict whether changes that could cost the quorum are refused
     */
    public ReplicatedMembers(Replica replica, Dependencies dependencies, boolean strict, int maxLearners) {
        this.replica = replica;
        this.guard = new ReconfigurationGuard(replica.self(), dependencies.connectivity(), strict, maxLearners);
        this.forwarder = dependencies.forwarder();
        this.time = dependencies.time();
    }

    @Override
    public MemberTable list() {
        return replica.state().members();
    }

    @Override
    public Optional<MemberInfo> leader() {
        return list().find(replica.status().leader());
    }

    @Override
    public CompletableFuture<Response> add(List<String> peerUrls, boolean learner) {
        UrlSet urls;
        try {
            urls = UrlSet.of(peerUrls);
        } catch (IllegalArgumentException e) {
            return badUrls(e);
        }
        return withRetries(() -> add(urls, learner), MAX_RETRIES);
    }

    private CompletableFuture<Response> add(UrlSet urls, boolean learner) {
        var refusal = guard.refuseAdd(list(), learner);
        if (refusal.isPresent()) {
            return refused(refusal.get());
        }
        var id = MemberIds.forAdd(urls, time.now().getEpochSecond());
        return change(
                learner
                        ? new MembershipChange.AddLearner(id, urls.texts())
                        : new MembershipChange.AddVoter(id, urls.texts()));
    }

    @Override
    public CompletableFuture<Response> remove(MemberId id) {
        return withRetries(() -> removeNow(id), MAX_RETRIES);
    }

    private CompletableFuture<Response> removeNow(MemberId id) {
        var refusal = guard.refuseRemove(list(), id);
        return refusal.isPresent() ? refused(refusal.get()) : change(new MembershipChange.Remove(id));
    }

    @Override
    public CompletableFuture<Response> update(MemberId id, List<String> peerUrls) {
        try {
            var update = new MembershipChange.Update(id, UrlSet.of(peerUrls).texts());
            return withRetries(() -> change(update), MAX_RETRIES);
        } catch (IllegalArgumentException e) {
            return list().find(id).isEmpty() ? refused(Rejection.MEMBER_NOT_FOUND) : badUrls(e);
        }
    }

    @Override
    public CompletableFuture<Response> promote(MemberId id) {
        return withRetries(() -> promoteNow(id), MAX_RETRIES);
    }

    private CompletableFuture<Response> promoteNow(MemberId id) {
        var status = replica.status();
        if (status.role() == RaftRole.LEADER) {
            var refusal = guard.refusePromote(list(), status, id);
            return refusal.isPresent()
                    ? refused(refusal.get())
                    : change(new MembershipChange.Promote(id)).thenApply(this::countPromotion);
        }
        var leader = leader();
        return leader.isEmpty()
                ? response(new Failed(new Outcome.Change.NotApplied(RaftRefusal.NO_LEADER)))
                : forwarder.promote(leader.get(), id).thenCompose(reply -> afterPromotion(reply, id));
    }

    private Response countPromotion(Response promotion) {
        if (promotion instanceof Changed) {
            promotions.increment();
        }
        return promotion;
    }

    /** Learners that became voters while this member led. */
    public long promotions() {
        return promotions.sum();
    }

    /** The leader has applied it; ReadIndex ensures that this member has too. */
    private CompletableFuture<Response> afterPromotion(PromotionForwarder.Reply reply, MemberId id) {
        if (!reply.reached()) {
            return response(new Failed(new Outcome.Change.Unknown(Outcome.Reason.TIMED_OUT)));
        }
        if (reply.rejection().isPresent()) {
            return refused(reply.rejection().get());
        }
        return replica.readIndex().thenApply(_ -> changed(placeholder(id)));
    }

    /**
     * A client may request the next change before the leader's Raft core has seen the previous one
     * complete. Retries cover that moment, and run the guards again.
     */
    private static CompletableFuture<Response> withRetries(Supplier<CompletableFuture<Response>> attempt, int retries) {
        return attempt.get()
                .thenCompose(response -> retries > 0 && isChangeInProgress(response)
                        ? retryLater(attempt, retries - 1)
                        : response(response));
    }

    private static CompletableFuture<Response> retryLater(Supplier<CompletableFuture<Response>> attempt, int retries) {
        var pause = CompletableFuture.runAsync(() -> {}, RETRY_DELAY);
        return pause.thenCompose(_ -> withRetries(attempt, retries));
    }

    private static boolean isChangeInProgress(Response response) {
        return response instanceof Failed(Outcome.Change.NotApplied(var reason))
                && reason == RaftRefusal.CHANGE_IN_PROGRESS;
    }

    /** No member has ID 0, and the log accepts no change without a member. */
    private CompletableFuture<Response> change(MembershipChange change) {
        if (change.id().isNone()) {
            return refused(Rejection.MEMBER_NOT_FOUND);
        }
        var before = list().find(change.id()).orElse(placeholder(change.id()));
        return replica.change(change).thenApply(outcome -> response(before, outcome));
    }

    private Response response(MemberInfo before, Outcome.Change outcome) {
        return switch (outcome) {
            case Outcome.Change.Changed _ -> changed(before);
            case Outcome.Change.Rejected(var refusal) -> rejected(refusal, before.id());
            case Outcome.Change.NotApplied _, Outcome.Change.Unknown _ -> new Failed(outcome);
        };
    }

    private Changed changed(MemberInfo before) {
        var members = list();
        return new Changed(members.find(before.id()).orElse(before), members);
    }

    private static Response rejected(ChangeRefusal refusal, MemberId id) {
        return switch (refusal) {
            case MEMBER_EXISTS -> new Refused(Rejection.MEMBER_EXISTS, "");
            case MEMBER_REMOVED -> new AlreadyRemoved(id);
            case MEMBER_NOT_FOUND -> new Refused(Rejection.MEMBER_NOT_FOUND, "");
            case PEER_URL_EXISTS -> new Refused(Rejection.PEER_URL_EXISTS, "");
            case NOT_A_LEARNER -> new Refused(Rejection.NOT_A_LEARNER, "");
        };
    }

    private static MemberInfo placeholder(MemberId id) {
        return new MemberInfo(id, "", List.of(), List.of(), false);
    }

    private static CompletableFuture<Response> badUrls(IllegalArgumentException e) {
        var detail = String.valueOf(e.getMessage());
        return response(new Refused(Rejection.BAD_MEMBER_URLS, detail));
    }

    private static CompletableFuture<Response> refused(Rejection rejection) {
        return response(new Refused(rejection, ""));
    }

    private static CompletableFuture<Response> response(Response response) {
        return CompletableFuture.completedFuture(response);
    }
}
