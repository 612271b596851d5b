package turtlelab.node.snapshot.etcd;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import turtlelab.api.AlarmMember;
import turtlelab.api.AlarmType;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.bolt.BoltSink;
import turtlelab.node.state.MemberRecords;
import turtlelab.node.state.MemberTable;
import turtlelab.node.state.alarm.RaisedAlarm;

/**
 * The buckets that describe a snapshot's source cluster. They are informational, since a restored
 * cluster has new members.
 */
final class ClusterBuckets {

    private ClusterBuckets() {}

    static void writeAlarms(List<RaisedAlarm> alarms, BoltSink bucket) throws IOException {
        var entries = new TreeMap<Bytes, Bytes>();
        for (var it : alarms) {
            var kind = switch (it.alarm()) {
                case NOSPACE -> AlarmType.NOSPACE;
                case CORRUPT -> AlarmType.CORRUPT;
            };
            var key = AlarmMember.newBuilder().setMemberID(it.member().value()).setAlarm(kind);
            entries.put(ProtoValue.encode(key), Bytes.EMPTY);
        }
        write(entries, bucket);
    }

    /** A warning about the data, if the alarm implies one. */
    static Optional<String> warning(Bytes alarm) throws IOException {
        var it = ProtoValue.parse(AlarmMember.parser(), alarm, "an alarm");
        if (it.getAlarm() != AlarmType.CORRUPT) {
            return Optional.empty();
        }
        return Optional.of("member %s had the alarm CORRUPT: if this file is from that member, its data may be corrupt"
                .formatted(new MemberId(it.getMemberID())));
    }

    static void writeVersion(String version, BoltSink bucket) throws IOException {
        if (!version.equals(MemberRecords.UNDECIDED)) {
            bucket.entry(Bytes.utf8("clusterVersion"), Bytes.utf8(version));
        }
    }

    static void writeMembers(MemberTable members, BoltSink bucket) throws IOException {
        var entries = new TreeMap<Bytes, Bytes>();
        members.list().forEach(it -> entries.put(Bytes.utf8(it.id().hex()), json(it)));
        write(entries, bucket);
    }

    static void writeRemoved(Set<MemberId> removed, BoltSink bucket) throws IOException {
        var entries = new TreeMap<Bytes, Bytes>();
        removed.forEach(id -> entries.put(Bytes.utf8(id.hex()), Bytes.utf8("removed")));
        write(entries, bucket);
    }

    private static Bytes json(MemberTable.MemberInfo member) {
        var json = JsonNodeFactory.instance.objectNode();
        json.put("id", new BigInteger(Long.toUnsignedString(member.id().value())));
        member.peerUrls().forEach(json.putArray("peerURLs")::add);
        if (member.learner()) {
            json.put("isLearner", true);
        }
        if (member.started()) {
            json.put("name", member.name());
            member.clientUrls().forEach(json.putArray("clientURLs")::add);
        }
        return Bytes.utf8(json.toString());
    }

    private static void write(Map<Bytes, Bytes> sorted, BoltSink bucket) throws IOException {
        for (var entry : sorted.entrySet()) {
            bucket.entry(entry.getKey(), entry.getValue());
        }
    }
}
