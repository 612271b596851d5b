package turtlelab.labctl.cli;

import java.util.regex.Pattern;
import turtlelab.etcdctl.EtcdctlLine;

/** What an etcdctl command line does to the server at its endpoints. An unlisted command counts as a change. */
enum CtlEffect {
    /** It connects to no server. */
    NONE,
    READ,
    CHANGE;

    private static final Pattern OFFLINE =
            Pattern.compile("v3 (help|version|snapshot (status|restore)|completion .*)|v2 backup");
    private static final Pattern READING = Pattern.compile("v[23] (get|watch|(member|user|role) list|(user|role) get)"
            + "|v2 (ls|exec-watch|cluster-health)"
            + "|v3 (endpoint .*|lease (list|timetolive)|alarm list|auth status|snapshot save|downgrade validate"
            + "|make-mirror)");

    static CtlEffect of(EtcdctlLine line) {
        var command = line.command();
        var flags = line.flags();
        if (OFFLINE.matcher(command).matches()
                || flags.isOn("help")
                || (command.equals("v3 defrag") && flags.has("data-dir"))) {
            return NONE;
        }
        boolean observes = command.equals("v3 elect") && flags.isOn("listen");
        return observes || READING.matcher(command).matches() ? READ : CHANGE;
    }
}
