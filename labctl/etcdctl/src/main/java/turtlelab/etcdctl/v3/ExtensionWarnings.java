package turtlelab.etcdctl.v3;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import turtlelab.etcdctl.flag.ParsedFlags;

/** The warnings for commands and flags that work here, but fail with etcdctl 3.5. */
final class ExtensionWarnings {
    private static final Map<V3Subcommand, List<String>> FLAGS = Map.of(
            V3Subcommand.GET, List.of("min-create-rev", "max-create-rev", "min-mod-rev", "max-mod-rev", "stream"),
            V3Subcommand.WATCH, List.of("from-key"),
            V3Subcommand.MEMBER_LIST, List.of("consistency"),
            V3Subcommand.MAKE_MIRROR, List.of("rev", "max-txn-ops"));

    private ExtensionWarnings() {}

    /** labctl itself advises {@code labctl ctl downgrade}, so only the plain etcdctl warns of that. */
    static List<String> of(V3Subcommand command, ParsedFlags flags, boolean isLabctl) {
        var used = new ArrayList<String>();
        if (command.words().startsWith("downgrade ") && !isLabctl) {
            used.add(command.words());
        }
        if (command == V3Subcommand.AUTH_STATUS
                && flags.text(V3Flags.WRITE_OUT, "").equals("fields")) {
            used.add("auth status -w fields");
        }
        for (var flag : FLAGS.getOrDefault(command, List.of())) {
            if (flags.has(flag)) {
                used.add(command.words() + " --" + flag);
            }
        }
        return used.stream().map(ExtensionWarnings::format).toList();
    }

    static String format(String extension) {
        return "Warning: etcdctl 3.5 does not accept `%s`".formatted(extension);
    }
}
