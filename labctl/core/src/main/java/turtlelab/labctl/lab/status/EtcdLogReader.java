package turtlelab.labctl.lab.status;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeLog;

/** A reader of the facts that a running etcd tells only in its log. */
record EtcdLogReader(LiveLab lab, NodeSpec node) {
    private static final Pattern CONSISTENT_INDEX = Pattern.compile("restore consistentIndex\",\"index\":(\\d{1,18})");

    /** The field of the JSON log, and the lines with which etcd 3.4 starts and campaigns. */
    private static final Pattern MEMBER_ID =
            Pattern.compile("(?:\"local-member-id\":\"|starting member |INFO: (?=\\w+ became ))([0-9a-f]{1,16})\\b");

    /** The last entry that its database had applied when it started. etcd logs that from 3.5 on. */
    Optional<Long> findConsistentIndex() {
        return findLast(CONSISTENT_INDEX).map(Long::parseLong);
    }

    /** Its member ID, which it tells no client before it has reached a quorum. */
    Optional<Long> findMemberId() {
        return findLast(MEMBER_ID).map(it -> Long.parseUnsignedLong(it, 16));
    }

    private Optional<String> findLast(Pattern pattern) {
        if (lab.spec().engine() != Engine.ETCD) {
            return Optional.empty();
        }
        var lines = new NodeLog(lab, node).findLast(NodeLogProbe.LINES).orElse(List.of());
        for (var line : lines.reversed()) {
            var found = pattern.matcher(line);
            if (found.find()) {
                return logsItsStart() ? Optional.of(found.group(1)) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** Whether the last such line is from this run, and not from one on earlier data. */
    private boolean logsItsStart() {
        var conf = lab.conf(node);
        return lab.process(node).isPresent()
                && conf.get("ETCD_LOG_OUTPUTS").isEmpty()
                && List.of("info", "debug").contains(conf.get("ETCD_LOG_LEVEL").orElse("info"));
    }
}
