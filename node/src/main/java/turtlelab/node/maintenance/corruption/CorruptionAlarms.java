package turtlelab.node.maintenance.corruption;

import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.MemberId;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.Command;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.state.alarm.Alarm;
import turtlelab.node.state.alarm.RaisedAlarm;

/**
 * A manager of the CORRUPT alarms, by which etcd announces and persists corruption. An alarm is
 * disarmed automatically once its member is removed.
 */
final class CorruptionAlarms {
    private static final Logger LOG = LoggerFactory.getLogger(CorruptionAlarms.class);

    private final Replica replica;
    private Set<RaisedAlarm> seen = Set.of();

    CorruptionAlarms(Replica replica) {
        this.replica = replica;
    }

    boolean isRaised(MemberId member) {
        return replica.state().alarms().contains(new RaisedAlarm(member, Alarm.CORRUPT));
    }

    /**
     * Logs new alarms about other members; this member's own corruption is logged elsewhere.
     *
     * @return whether an alarm was disarmed since the last poll, possibly by mistake
     */
    boolean poll() {
        var now = Set.copyOf(replica.state().alarms());
        now.stream().filter(alarm -> !seen.contains(alarm)).forEach(this::logAlarm);
        var gone = !now.containsAll(seen);
        seen = now;
        return gone;
    }

    private void logAlarm(RaisedAlarm raised) {
        var member = raised.member();
        if (raised.alarm() != Alarm.CORRUPT || member.equals(replica.self())) {
            return;
        }
        if (member.isNone()) {
            LOG.error("members' data differ, and no majority agrees: compare them with 'etcdctl endpoint hashkv"
                    + " --cluster', decide whose data are right, and replace the others with 'labctl replace NODE'");
        } else if (replica.state().members().find(member).isPresent()) {
            LOG.error("the data of member {} differ from the majority's; {}", member, fix(member));
        }
    }

    /** Raises an alarm for each member; {@link MemberId#NONE} if the corrupt one is unknown. */
    void raise(Set<MemberId> corrupt) {
        for (var member : corrupt) {
            if (!isRaised(member)) {
                var alarm = new RaisedAlarm(member, Alarm.CORRUPT);
                replica.execute(new Command.RaiseAlarm(alarm)).join();
            }
        }
        if (!corrupt.isEmpty() && !corrupt.contains(MemberId.NONE)) {
            disarm(MemberId.NONE); // The corrupt member is known now.
        }
    }

    /** Disarms the alarms of removed members. Called on the leader. */
    void disarmRemoved() {
        if (!replica.state().alarms().isEmpty()) {
            replica.status().membership().removed().forEach(this::disarm);
        }
    }

    private void disarm(MemberId member) {
        if (isRaised(member)) {
            LOG.info("disarming the CORRUPT alarm of member {}", member);
            replica.execute(new Command.DisarmAlarm(new RaisedAlarm(member, Alarm.CORRUPT)))
                    .join();
        }
    }

    /** Instructions for replacing a corrupt member, with labctl or manually. */
    String fix(MemberId member) {
        var name = replica.state().members().find(member).map(MemberInfo::name).orElse("");
        var text = "replace it with 'labctl replace %s', or by hand:"
                + " 'etcdctl member remove %s', stop it, wipe its data dir, 'etcdctl member add %s --peer-urls=URL',"
                + " and start it with --initial-cluster-state=existing";
        return text.formatted(name, member, name);
    }
}
