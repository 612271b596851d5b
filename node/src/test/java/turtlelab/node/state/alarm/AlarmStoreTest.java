package turtlelab.node.state.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.mvcc.KeyRange;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.Storage;

class AlarmStoreTest {
    private static final RaisedAlarm FULL = new RaisedAlarm(new MemberId(5), Alarm.NOSPACE);
    private static final RaisedAlarm CORRUPTED = new RaisedAlarm(new MemberId(-5), Alarm.CORRUPT);
    private static final Operation.Delete DELETION = new Operation.Delete(KeyRange.single(Bytes.utf8("k")), false);

    private final Storage storage = Storage.inMemory();
    private final ReplicatedState state = ReplicatedState.open(storage);

    @Test
    void withoutSpaceNothingThatAddsDataIsApplied() {
        assertThat(raise(FULL)).isEqualTo(new ApplyResult.Alarmed(List.of(FULL)));
        assertThat(apply(put())).isEqualTo(new ApplyResult.Refused(Rejection.NO_SPACE));
        assertThat(apply(txn(DELETION, put()))).isEqualTo(new ApplyResult.Refused(Rejection.NO_SPACE));
        assertThat(apply(txn(DELETION, txn(DELETION, put()))))
                .as("also deep inside")
                .isEqualTo(new ApplyResult.Refused(Rejection.NO_SPACE));
        assertThat(state.apply(new Command.GrantLease(7, 10), 1))
                .isEqualTo(new ApplyResult.Refused(Rejection.NO_SPACE));
        assertThat(apply(DELETION)).isInstanceOf(ApplyResult.Kv.class);
        assertThat(apply(txn(DELETION))).isInstanceOf(ApplyResult.Kv.class);
        assertThat(state.kv().revision()).isEqualTo(1);
    }

    @Test
    void withACorruptMemberNothingOfV3IsApplied() {
        raise(CORRUPTED);
        var refused = new ApplyResult.Refused(Rejection.CORRUPT);
        assertThat(apply(put())).isEqualTo(refused);
        assertThat(apply(DELETION)).isEqualTo(refused);
        assertThat(state.apply(new Command.Compact(1), 1)).isEqualTo(refused);
        assertThat(state.apply(new Command.GrantLease(7, 10), 1)).isEqualTo(refused);
        assertThat(state.apply(new Command.SetClusterVersion("3.4.0"), 1)).isEqualTo(new ApplyResult.Done());
    }

    @Test
    void anAlarmIsOnUntilItIsDisarmedAndNoLonger() {
        raise(FULL);
        raise(FULL);
        assertThat(state.apply(new Command.DisarmAlarm(CORRUPTED), 1)).isEqualTo(new ApplyResult.Alarmed(List.of()));
        assertThat(apply(put())).isInstanceOf(ApplyResult.Refused.class);
        assertThat(state.apply(new Command.DisarmAlarm(FULL), 1)).isEqualTo(new ApplyResult.Alarmed(List.of(FULL)));
        assertThat(apply(put())).isInstanceOf(ApplyResult.Kv.class);
    }

    @Test
    void alarmsOfTwoMembersAreTwo() {
        var other = new RaisedAlarm(new MemberId(6), Alarm.NOSPACE);
        raise(other);
        raise(FULL);
        state.apply(new Command.DisarmAlarm(other), 1);
        assertThat(apply(put())).isEqualTo(new ApplyResult.Refused(Rejection.NO_SPACE));
    }

    @Test
    void alarmsSurviveARestart() {
        raise(CORRUPTED);
        raise(FULL);
        state.publish(2);
        assertThat(state.alarms()).containsExactly(FULL, CORRUPTED);
        storage.commit(SnapshotMetadata.ORIGIN);
        var reopened = ReplicatedState.open(storage);
        assertThat(reopened.alarms()).containsExactly(FULL, CORRUPTED);
        assertThat(reopened.apply(new Command.Write(put()), 1)).isEqualTo(new ApplyResult.Refused(Rejection.CORRUPT));
    }

    private ApplyResult raise(RaisedAlarm alarm) {
        return state.apply(new Command.RaiseAlarm(alarm), 1);
    }

    private ApplyResult apply(Operation operation) {
        return state.apply(new Command.Write(operation), 1);
    }

    private static Operation.Put put() {
        return new Operation.Put(Bytes.utf8("k"), Bytes.utf8("v"), 0, false, false, false);
    }

    private static Operation.Txn txn(Operation... success) {
        return new Operation.Txn(List.of(), List.of(success), List.of());
    }
}
