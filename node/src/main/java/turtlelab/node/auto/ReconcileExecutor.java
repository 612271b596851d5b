package turtlelab.node.auto;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.random.RandomGenerator;
import turtlelab.common.membership.auto.PlanAction;
import turtlelab.common.membership.auto.PlanAction.KeyOp;
import turtlelab.common.membership.auto.ReconcileStep;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.MemberIds;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.UrlSet;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.mvcc.Compare;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.KvResult;
import turtlelab.node.state.mvcc.Operation;

/** An executor for one call of a plan; changes take effect only in the term of the decision. */
final class ReconcileExecutor {
    private final Replica replica;
    private final TimeSource time;
    private final RandomGenerator random;

    ReconcileExecutor(Replica replica, TimeSource time, RandomGenerator random) {
        this.replica = replica;
        this.time = time;
        this.random = random;
    }

    /** Executes it and waits; returns why it failed or may have failed, or empty on success. */
    Optional<String> execute(PlanAction planAction, long term) throws InterruptedException {
        return switch (planAction) {
            case PlanAction.Write write -> write(write, term);
            case PlanAction.Change(var step) -> change(step, term);
            case PlanAction.Transfer(var to) ->
                await(replica.transferLeadership(new MemberId(to.id()))).map(Object::toString);
        };
    }

    private Optional<String> change(ReconcileStep step, long term) throws InterruptedException {
        MembershipChange change = switch (step) {
            case ReconcileStep.Nominate(var volunteer) -> learner(volunteer.peerUrls());
            case ReconcileStep.Promote(var member, var _) -> new MembershipChange.Promote(new MemberId(member.id()));
            case ReconcileStep.Remove(var member, var _, var _) ->
                new MembershipChange.Remove(new MemberId(member.id()));
            case ReconcileStep.Settled _,
                    ReconcileStep.Hold _,
                    ReconcileStep.AcceptSize _,
                    ReconcileStep.Forget _,
                    ReconcileStep.TransferLeader _ -> throw new IllegalArgumentException(step + " changes no members");
        };
        return switch (await(replica.changeInTerm(change, term))) {
            case Outcome.Change.Changed _ -> Optional.empty();
            case Outcome.Change.Rejected(var refusal) -> Optional.of(refusal.toString());
            case Outcome.Change.NotApplied(var refusal) -> Optional.of(refusal.toString());
            case Outcome.Change.Unknown(var reason) -> Optional.of(reason.toString());
        };
    }

    private MembershipChange learner(List<String> peerUrls) {
        var urls = UrlSet.of(peerUrls);
        var id = MemberIds.forAdd(urls, time.now().getEpochSecond());
        return new MembershipChange.AddLearner(id, urls.texts());
    }

    private Optional<String> write(PlanAction.Write write, long term) throws InterruptedException {
        var operations = new ArrayList<Operation>();
        for (var update : write.ops()) {
            operations.add(
                    switch (update) {
                        case KeyOp.Put(var key, var value) -> put(key, value, 0);
                        case KeyOp.PutWithTtl(var key, var value, var length) ->
                            put(key, value, lease(length.toSeconds()));
                        case KeyOp.Delete(var key) -> new Operation.Delete(single(key), false);
                    });
        }
        var compares =
                write.conditions().stream().map(ReconcileExecutor::compare).toList();
        var txn = new Operation.Txn(compares, operations, List.of());
        return refusal(await(replica.execute(new Command.WriteInTerm(txn, term))));
    }

    private static Compare compare(PlanAction.Unchanged condition) {
        return new Compare(
                single(condition.key()), Compare.Relation.EQUAL, new Compare.Operand.ModRevision(condition.modified()));
    }

    private static Operation put(String key, String value, long lease) {
        return new Operation.Put(Bytes.utf8(key), Bytes.utf8(value), lease, false, false, false);
    }

    private static KeyRange single(String key) {
        return KeyRange.single(Bytes.utf8(key));
    }

    /** Grants a lease for one key; if the put never follows, the lease expires unused. */
    private long lease(long seconds) throws InterruptedException {
        var id = random.nextLong(1, Long.MAX_VALUE);
        await(replica.execute(Command.sentBy(
                AuthInfo.node(replica.state().accounts()), new Command.GrantLease(id, Math.max(1, seconds)))));
        return id;
    }

    private static Optional<String> refusal(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Applied(ApplyResult.Refused(var rejection), var _, var _) -> Optional.of(rejection.toString());
            case Outcome.Applied(ApplyResult.Kv(KvResult.TxnDone(var succeeded, var _, var _), var _), var _, var _) ->
                succeeded ? Optional.empty() : Optional.of("a key was changed concurrently");
            case Outcome.Applied _ -> Optional.empty();
            case Outcome.NotApplied(var refusal) -> Optional.of(refusal.toString());
            case Outcome.Unknown(var reason) -> Optional.of(reason.toString());
        };
    }

    private static <T> T await(CompletableFuture<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the replica must not fail", e);
        }
    }
}
