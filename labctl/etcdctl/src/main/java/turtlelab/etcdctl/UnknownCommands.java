package turtlelab.etcdctl;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import turtlelab.common.base.Spelling;
import turtlelab.etcdctl.flag.CtlException;

/** The errors for unknown commands and for the unsupported {@code migrate}. */
final class UnknownCommands {

    private static final int MAX_DISTANCE = 2;

    private static final String MIGRATE =
            "Error: migrate rewrites the files of a stopped etcd, and a turtled has other files:"
                    + " read v2 keys with `ETCDCTL_API=2 etcdctl get` and write them with `put`";

    private static final List<String> V3 = List.of(
            "get",
            "put",
            "del",
            "txn",
            "compaction",
            "alarm",
            "defrag",
            "endpoint",
            "move-leader",
            "watch",
            "version",
            "lease",
            "member",
            "snapshot",
            "make-mirror",
            "migrate",
            "lock",
            "elect",
            "auth",
            "user",
            "role",
            "check",
            "completion");

    private UnknownCommands() {}

    /** Returns the error for an unknown v2 command. */
    static CtlException v2(String command) {
        return new CtlException(3, "No help topic for '" + command + "'");
    }

    /** Returns the error for an unknown v3 command. */
    static CtlException v3(String command) {
        if (command.equals("migrate")) {
            return new CtlException(1, MIGRATE);
        }
        var error = "Error: unknown command \"%s\" for \"etcdctl\"".formatted(command);
        var near = V3.stream()
                .filter(it -> isNear(command, it))
                .map(it -> "\t" + it + "\n")
                .collect(Collectors.joining());
        var hint = near.isEmpty() ? "" : "\n\nDid you mean this?\n" + near;
        return new CtlException(1, error + hint + "\nRun 'etcdctl --help' for usage.\n" + error + hint);
    }

    private static boolean isNear(String typed, String known) {
        var word = typed.toLowerCase(Locale.ROOT);
        return known.startsWith(word) || Spelling.distance(word, known) <= MAX_DISTANCE;
    }
}
