package turtlelab.classroom.console;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.labctl.lab.LiveLab;

/** A resolver of the node names in a client's {@code --endpoints}. The allow list checks its result. */
final class EndpointNames {
    private static final String FLAG = "--endpoints";

    private EndpointNames() {}

    /** Returns the arguments with each such name replaced by the node's client URL. */
    static List<String> resolve(List<String> args, LiveLab lab) {
        if (!args.getFirst().matches("ctl|etcdctl")) {
            return args;
        }
        var resolved = new ArrayList<>(args);
        for (int i = 1; i < args.size() && !args.get(i).equals("--"); i++) {
            var arg = args.get(i);
            if (args.get(i - 1).equals(FLAG)) {
                resolved.set(i, resolveList(arg, lab));
            } else if (arg.startsWith(FLAG + "=")) {
                resolved.set(i, FLAG + "=" + resolveList(arg.substring(FLAG.length() + 1), lab));
            }
        }
        return resolved;
    }

    private static String resolveList(String list, LiveLab lab) {
        return Stream.of(list.split(",", -1)).map(it -> resolveName(it, lab)).collect(Collectors.joining(","));
    }

    private static String resolveName(String name, LiveLab lab) {
        return lab.spec().nodes().stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .map(lab::endpoint)
                .orElse(name);
    }
}
