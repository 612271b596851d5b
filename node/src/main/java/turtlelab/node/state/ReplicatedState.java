package turtlelab.node.state;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.node.state.alarm.AlarmStore;
import turtlelab.node.state.alarm.RaisedAlarm;
import turtlelab.node.state.auth.AccountRows;
import turtlelab.node.state.auth.Accounts;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.auth.AuthStore;
import turtlelab.node.state.auth.RequiredPermission;
import turtlelab.node.state.corruption.HashCheckpoint;
import turtlelab.node.state.lease.LeaseStore;
import turtlelab.node.state.lease.LeaseView;
import turtlelab.node.state.mvcc.KvResponse;
import turtlelab.node.state.mvcc.KvStore;
import turtlelab.node.state.mvcc.KvTables;
import turtlelab.node.state.mvcc.KvView;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.state.mvcc.index.KeyMemory;
import turtlelab.node.state.v2.V2View;
import turtlelab.node.state.v2.auth.V2AuthStore;
import turtlelab.node.state.v2.auth.V2AuthView;
import turtlelab.node.state.v2.tree.V2Tree;
import turtlelab.node.storage.Storage;

/**
 * The replicated state: the v3 store, leases, the v2 tree, member attributes, the cluster version
 * and alarms. Deterministic: the same commands in the same order give the same state, results and
 * hashes on every member.
 *
 * <p>Only the apply thread changes it; readers see it as of the last {@link #publish}. Changes
 * reach the tables immediately or on {@link #save}, which must precede every storage commit.
 */
public final class ReplicatedState implements StateView {
    private static final String V2_NODES = "v2.nodes";

    private final Storage storage;
    private final LeaseStore leases;
    private final KvStore kv;
    private final V2Tree v2;
    private final V2TableStore v2Entries;
    private final V2TableStore v2Events;
    private final V2AuthStore v2Auth;
    private final MemberRecords members;
    private final AlarmStore alarms;
    private final AuthStore accounts;
    private volatile Published published;

    private ReplicatedState(Storage storage, KvStore.Limits limits, LoadListener listener) {
        this.storage = storage;
        this.leases =
                new LeaseStore(storage.table(LeaseStore.TABLE), bytes -> listener.addRow(new KeyMemory(bytes, 0)));
        this.kv = KvStore.open(storage, leases, limits, index -> listener.addRow(index.plusHeap(leases.heapBytes())));
        var v3Memory = kv.view().memory().plusHeap(leases.heapBytes());
        this.v2Entries = new V2TableStore(storage.table(V2_NODES));
        this.v2Events = new V2TableStore(storage.table("v2.events"));
        this.v2 = V2Tree.load(v2Entries, v2Events, bytes -> listener.addRow(v3Memory.plusHeap(bytes)));
        this.v2Auth = new V2AuthStore(new V2TableStore(storage.table("v2.auth")));
        this.members = new MemberRecords(storage.table(MemberRecords.TABLE));
        this.alarms = new AlarmStore(storage.table(AlarmStore.TABLE));
        this.accounts = new AuthStore(storage.table(AccountRows.TABLE));
        this.published = capture(storage.metadata().index());
    }

    /** Loads the state from a storage. Call {@link #setMembers} before anything else. */
    public static ReplicatedState open(Storage storage) {
        return open(storage, KvStore.Limits.NONE);
    }

    /**
     * As {@link #open(Storage)}.
     *
     * @param limits per-request limits
     */
    public static ReplicatedState open(Storage storage, KvStore.Limits limits) {
        return open(storage, limits, LoadListener.NONE);
    }

    /** As {@link #open(Storage, KvStore.Limits)}, and reports each of {@link #countRows} rows. */
    public static ReplicatedState open(Storage storage, KvStore.Limits limits, LoadListener listener) {
        return new ReplicatedState(storage, limits, listener);
    }

    /** The number of leases, key versions and v2 keys in a storage. */
    public static long countRows(Storage storage) {
        return Stream.of(LeaseStore.TABLE, KvTables.REVISIONS, V2_NODES)
                .mapToLong(it -> storage.table(it).count())
                .sum();
    }

    /**
     * Applies a command. A rejection is an ordinary result and changes nothing.
     *
     * @param term of the leader that appended the command
     */
    public ApplyResult apply(Command command, long term) {
        return apply(command, term, ResponseBudget.UNLIMITED);
    }

    /**
     * As {@link #apply(Command, long)}.
     *
     * @param budget the budget for data that a v3 write returns; the data is omitted if no client
     *     waits for it
     */
    public ApplyResult apply(Command command, long term, ResponseBudget budget) {
        var authInfo = command instanceof Command.Authenticated inner ? inner.authInfo() : AuthInfo.ANONYMOUS;
        var forbidden =
                authorizer().rejection(authInfo, RequiredPermission.of(command)).or(() -> alarms.rejection(command));
        return forbidden.isPresent() ? new ApplyResult.Refused(forbidden.get()) : execute(command, term, budget);
    }

    private ApplyResult execute(Command command, long term, ResponseBudget budget) {
        return switch (command) {
            case Command.Write(var operation) -> write(operation, budget);
            case Command.WriteInTerm(var operation, var decidedIn) ->
                decidedIn == term ? write(operation, budget) : new ApplyResult.Refused(Rejection.NOT_LEADER);
            case Command.Authenticated(var _, var inner) -> execute(inner, term, budget);
            case Command.ChangeAccounts(var change) -> result(accounts.apply(change));
            case Command.LogIn _ -> new ApplyResult.Done();
            case Command.Compact(var revision) -> result(kv.compact(revision));
            case Command.GrantLease(var id, var ttl) -> result(leases.grant(id, ttl));
            case Command.RevokeLease(var id) -> result(leases.revoke(id, kv::deleteAll));
            case Command.ExpireLeases(var ids, var decidedIn) -> {
                if (decidedIn == term) {
                    ids.forEach(id -> leases.revoke(id, kv::deleteAll));
                }
                yield new ApplyResult.Done();
            }
            case Command.V2(var change) -> new ApplyResult.V2(v2.apply(change));
            case Command.V2Auth(var change) -> {
                var applied = v2Auth.apply(change);
                raiseV2Index(applied.steps());
                yield new ApplyResult.V2Auth(applied.result());
            }
            case Command.PublishMember publication -> {
                if (members.publish(publication)) {
                    v2.raiseIndex();
                }
                yield new ApplyResult.Done();
            }
            case Command.SetClusterVersion(var version) -> {
                members.clusterVersion(version);
                v2.raiseIndex();
                yield new ApplyResult.Done();
            }
            case Command.RaiseAlarm(var alarm) -> {
                alarms.raise(alarm);
                yield new ApplyResult.Alarmed(List.of(alarm));
            }
            case Command.DisarmAlarm(var alarm) ->
                new ApplyResult.Alarmed(alarms.disarm(alarm) ? List.of(alarm) : List.of());
        };
    }

    private ApplyResult write(Operation operation, ResponseBudget budget) {
        return switch (kv.apply(operation, budget)) {
            case KvResponse.Success(var response) -> new ApplyResult.Kv(response, kv.revision());
            case KvResponse.Deferred(var write) -> new ApplyResult.KvDeferred(write, kv.revision());
            case KvResponse.Refused(var rejection) -> new ApplyResult.Refused(rejection);
        };
    }

    /** Sets the Raft membership, and drops the attributes of all other members. */
    public void setMembers(Collection<MemberRecords.RaftMember> raftMembers) {
        members.setMembers(raftMembers);
    }

    /** Counts a membership change the way etcd does, which keeps members in the v2 tree. */
    public void countMembershipChange(int steps) {
        raiseV2Index(steps);
    }

    private void raiseV2Index(int steps) {
        for (int i = 0; i < steps; i++) {
            v2.raiseIndex();
        }
    }

    /** Makes everything up to a log index visible to readers. */
    public void publish(long appliedIndex) {
        kv.publish();
        published = capture(appliedIndex);
    }

    /** Writes what is not yet in the tables. */
    public void save() {
        v2.save(v2Entries, v2Events);
    }

    /** About how many bytes the next {@link #save} writes. Apply thread. */
    public long unsavedBytes() {
        return v2.unsavedBytes();
    }

    /** A hash checkpoint after the last applied entry. Apply thread. */
    public HashCheckpoint checkpoint(long index) {
        return new HashCheckpoint(
                index, kv.revision(), kv.compacted(), leases.checksum() + accounts.checksum(), v2.view());
    }

    /** A checksum of everything that is published at one moment. Any thread, slow. */
    @SuppressWarnings("ReferenceEquality") // Each publish creates a new object.
    public int hash() {
        while (true) {
            var moment = published;
            var revision = kv.view().revision();
            if (moment == published && kv.view().hash(revision) instanceof KvHash.Hashed hashed) {
                return Objects.hash(
                        hashed,
                        moment.leasesAndAccounts,
                        moment.v2.hash(),
                        moment.v2Auth,
                        moment.members,
                        moment.clusterVersion,
                        moment.alarms.toString()); // An enum's own hash differs by process.
            }
        }
    }

    /** Whether a compaction has work left for {@link #publish}. Any thread. */
    public boolean isCompacting() {
        return kv.isCompacting();
    }

    @Override
    public KvView kv() {
        return kv.view();
    }

    @Override
    public LeaseView leases() {
        return leases;
    }

    @Override
    public Accounts accounts() {
        return accounts.current();
    }

    @Override
    public V2View v2() {
        return published.v2;
    }

    @Override
    public V2AuthView v2Auth() {
        return published.v2Auth;
    }

    @Override
    public MemberTable members() {
        return published.members;
    }

    @Override
    public String clusterVersion() {
        return published.clusterVersion;
    }

    @Override
    public List<RaisedAlarm> alarms() {
        return published.alarms;
    }

    @Override
    public long appliedIndex() {
        return published.appliedIndex;
    }

    @Override
    public StateMemory memory() {
        return published.memory;
    }

    @Override
    public StoreSize size() {
        var size = storage.size();
        return new StoreSize(size.allocated(), size.inUse());
    }

    private static ApplyResult result(Optional<Rejection> rejection) {
        return rejection.isPresent() ? new ApplyResult.Refused(rejection.get()) : new ApplyResult.Done();
    }

    private Published capture(long appliedIndex) {
        return new Published(
                appliedIndex,
                leases.checksum() + accounts.checksum(),
                v2.view(),
                v2Auth.view(),
                members.table(),
                members.clusterVersion(),
                alarms.list(),
                new StateMemory(
                        kv.view().memory(),
                        leases.heapBytes(),
                        v2.heapBytes(),
                        accounts.current().heapBytes() + v2Auth.heapBytes()));
    }

    private record Published(
            long appliedIndex,
            long leasesAndAccounts,
            V2View v2,
            V2AuthView v2Auth,
            MemberTable members,
            String clusterVersion,
            List<RaisedAlarm> alarms,
            StateMemory memory) {}
}
