package turtlelab.etcdctl.display;

import java.util.List;
import turtlelab.api.AlarmMember;
import turtlelab.api.Member;

/** A member as a row of text. */
final class MemberCells {

    private MemberCells() {}

    static List<String> of(Member member) {
        return List.of(
                Long.toHexString(member.getID()),
                member.getName().isEmpty() ? "unstarted" : "started",
                member.getName(),
                String.join(",", member.getPeerURLsList()),
                String.join(",", member.getClientURLsList()),
                String.valueOf(member.getIsLearner()));
    }

    /** Returns the alarm type; jetcd's enum lacks {@code CORRUPT}. */
    static String alarm(AlarmMember member) {
        return switch (member.getAlarmValue()) {
            case 0 -> "NONE";
            case 1 -> "NOSPACE";
            case 2 -> "CORRUPT";
            default -> String.valueOf(member.getAlarmValue());
        };
    }
}
