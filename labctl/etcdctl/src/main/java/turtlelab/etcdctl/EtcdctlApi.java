package turtlelab.etcdctl;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.FlagSpec;
import turtlelab.etcdctl.v2.V2Subcommand;
import turtlelab.etcdctl.v2.client.V2Flags;
import turtlelab.etcdctl.v3.V3Flags;
import turtlelab.etcdctl.v3.V3Subcommand;

/** The etcd API version that a command line uses. */
enum EtcdctlApi {
    V2,
    V3;

    private static final Set<String> ONLY_V2 = Set.of(
            "set",
            "mk",
            "rm",
            "ls",
            "mkdir",
            "rmdir",
            "setdir",
            "update",
            "updatedir",
            "cluster-health",
            "backup",
            "exec-watch",
            "user remove",
            "user grant",
            "user revoke",
            "role remove",
            "role grant",
            "role revoke");

    /** Returns the version in {@code ETCDCTL_API}, if set. */
    static Optional<EtcdctlApi> fromEnvironment(Map<String, String> environment) {
        var chosen = environment.getOrDefault("ETCDCTL_API", "");
        return switch (chosen) {
            case "" -> Optional.empty();
            case "2" -> Optional.of(V2);
            case "3" -> Optional.of(V3);
            default -> throw new CtlException(1, "unsupported API version " + chosen);
        };
    }

    /**
     * Infers the version from the command line.
     *
     * @param args all arguments
     * @param commands the arguments that are not flags
     */
    static EtcdctlApi infer(List<String> args, List<String> commands) {
        var command = String.join(" ", commands.stream().limit(1).toList());
        var subcommand = String.join(" ", commands.stream().limit(2).toList());
        boolean isV2 = ONLY_V2.contains(command)
                || (ONLY_V2.contains(subcommand) && !isAbbreviation(subcommand, commands))
                || isPositionalChange(subcommand, args, commands)
                || hasV2Flag(args, commands);
        return isV2 ? V2 : V3;
    }

    /** v2 names one user or role; with more, {@code grant} and {@code revoke} begin words of v3. */
    private static boolean isAbbreviation(String subcommand, List<String> commands) {
        return subcommand.matches(".* (grant|revoke)") && commands.size() > 3;
    }

    /** {@code member add NAME URL} and {@code member update ID URLS}. */
    private static boolean isPositionalChange(String subcommand, List<String> args, List<String> commands) {
        boolean takesUrls = subcommand.equals("member add") || subcommand.equals("member update");
        boolean isV3 = args.stream().anyMatch(it -> it.startsWith("--peer-urls"));
        return takesUrls && !isV3 && commands.size() == 4;
    }

    /** Whether a command of both has a flag that only v2 knows. */
    private static boolean hasV2Flag(List<String> args, List<String> commands) {
        var v2 = V2Subcommand.of(commands).map(V2Subcommand::flags);
        if (v2.isEmpty() && !commands.isEmpty()) {
            return false;
        }
        var v3 = V3Subcommand.of(commands).map(V3Subcommand::flags).orElseGet(List::of);
        return args.stream()
                .takeWhile(it -> !it.equals("--"))
                .filter(it -> it.startsWith("-"))
                .map(it -> it.replaceFirst("^--?", "").replaceFirst("=.*$", ""))
                .anyMatch(it -> isIn(it, V2Flags.GLOBAL, v2.orElseGet(List::of)) && !isIn(it, V3Flags.GLOBAL, v3));
    }

    private static boolean isIn(String name, List<FlagSpec> global, List<FlagSpec> own) {
        return Stream.concat(global.stream(), own.stream())
                .anyMatch(it ->
                        it.name().equals(name) || String.valueOf(it.letter()).equals(name));
    }
}
