package turtlelab.common.client;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;

/** The formatter of the {@code initial-cluster} setting with which a node joins a running cluster. */
public final class InitialClusterFormatter {

    private InitialClusterFormatter() {}

    /**
     * Formats the members as {@code name=url,name=url}, in their order.
     *
     * <p>A node counts equal names as one member, and refuses to join if its count differs from the cluster's. So a
     * member is named by its ID if it has no name yet, or if its name is taken, as after a node has run on copied data.
     *
     * @param isJoining selects the member of the joining node
     * @param joiningName the name of that node
     */
    public static String format(List<RemoteMember> members, Predicate<RemoteMember> isJoining, String joiningName) {
        var taken = new HashSet<>(List.of("", joiningName));
        var entries = new ArrayList<String>();
        for (var member : members) {
            var name = joiningName;
            if (!isJoining.test(member)) {
                name = taken.add(member.name()) ? member.name() : member.hex();
            }
            for (var url : member.peerUrls()) {
                entries.add(name + "=" + url);
            }
        }
        return String.join(",", entries);
    }
}
