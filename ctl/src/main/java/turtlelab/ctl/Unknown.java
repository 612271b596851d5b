package turtlelab.ctl;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import turtlelab.ctl.flag.CtlFailure;
import turtlelab.join.base.Spelling;

/**
 * The errors for unknown commands and for the unsupported {@code migrate}.
 */
final class Unknown {

    private static final int NEAR = 2;

    private static final String MIGRATE =
            "Error: migrate rewrites the files of a stopped etcd, and a turtled has other files:"
                    + " read v2 keys with `ETCDCTL_API=2 etcdctl get` and write them with `put`";

    private static final List<String> V3 =
            List.of(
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

    private Unknown() {}

    /**
 * Returns the error for an unknown v2 command.
 */
    static CtlFailure v2(String verb) {
        return new CtlFailure(3, "No help topic for '" + verb + "'");
    }

    /**
 * Returns the error for an unknown v3 command.
 */
    static CtlFailure v3(String verb) {
        if (verb.equals("migrate")) {
            return new CtlFailure(1, MIGRATE);
        }
        var error = "Error: unknown command \"%s\" for \"etcdctl\"".formatted(verb);
        var near =
                V3.stream()
                        .filter(it -> isNear(verb, it))
                        .map(it -> "\t" + it + "\n")
                        .collect(Collectors.joining());
        var hint = near.isEmpty() ? "" : "\n\nDid you mean this?\n" + near;
        return new CtlFailure(
                1, error + hint + "\nRun 'etcdctl --help' for usage.\n" + error + hint);
    }

    private static boolean isNear(String typed, String known) {
        var word = typed.toLowerCase(Locale.ROOT);
        return known.startsWith(word) || Spelling.distance(word, known) <= NEAR;
    }
}
