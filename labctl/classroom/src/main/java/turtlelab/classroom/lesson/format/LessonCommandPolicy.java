package turtlelab.classroom.lesson.format;

import static turtlelab.classroom.lesson.format.LessonFlagPolicy.words;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The allow list of a lesson's commands: they start no other program and stay in their scope. */
public record LessonCommandPolicy(LessonScope scope) {
    /** The programs besides labctl. */
    public static final Set<String> CLIENTS = Set.of("etcdctl", "etcdutl", "kubectl");

    private static final Set<String> LABCTL = words("""
                    up down start stop restart kill pause resume add replace status logs config
                    doctor fault check time ctl quorum what-if join discovery dns dns-cluster auto
                    certs incident kube
                    """);
    private static final Set<String> ETCDCTL = words("""
                    alarm auth check cluster-health compact compaction defrag del downgrade elect
                    endpoint get hashkv help lease lock ls member mk mkdir move-leader put rm rmdir
                    role set setdir snapshot txn update updatedir user version watch
                    """);

    /**
     * Checks a command.
     *
     * @return whether it runs until it is ended
     * @throws RefusedLineException if it is not allowed
     */
    public boolean check(List<String> args) {
        var command = args.getFirst();
        if (!LABCTL.contains(command) && !CLIENTS.contains(command)) {
            throw new RefusedLineException(InvalidLessonException.unknown("command for a lesson", command, LABCTL));
        }
        var rest = args.subList(1, args.size());
        var flags = new LessonFlagPolicy(scope, command);
        if (command.matches("ctl|etcdctl|etcdutl")) {
            return checkEtcdctl(flags.operands(rest), rest);
        }
        rest.forEach(it -> require(!it.startsWith("@"), it)); // picocli would read that file
        if (command.equals("time")) { // its own flags only select messages
            rest.stream().filter(it -> it.matches("--(lab|seat|driver).*")).forEach(it -> flags.operands(List.of(it)));
            return false;
        }
        var operands = flags.operands(rest);
        var afterVerb = operands.stream().skip(1).toList();
        switch (command) {
            case "check" -> operands.forEach(scope::checkFile);
            case "discovery" -> afterVerb.forEach(scope::checkAddresses);
            case "dns", "auto" -> checkAddressesAmong(afterVerb);
            case "kube" -> afterVerb.forEach(it -> require(false, it));
            case "kubectl" -> {
                var allowed = "(?s)(get|describe|delete|label|create (configmap|secret generic|namespace)) .*";
                require(String.join(" ", rest).matches(allowed), String.join(" ", args));
            }
            case "fault" -> {
                if (operands.contains("script")) {
                    afterVerb.forEach(flags::checkScript);
                }
            }
            default -> operands.forEach(it -> require(!it.contains("/"), it));
        }
        return command.matches("dns|discovery") && operands.contains("serve");
    }

    private boolean checkEtcdctl(List<String> operands, List<String> args) {
        var verb = operands.isEmpty() ? "help" : operands.getFirst();
        require(ETCDCTL.contains(verb), verb);
        // etcdctl completes a word, and the checks below go by whole ones.
        var second = operands.size() > 1 ? operands.get(1) : "";
        if (verb.matches("snapshot|lease")
                && !second.isEmpty()
                && Stream.of("restore", "keep-alive").anyMatch(it -> it.startsWith(second) && !it.equals(second))) {
            throw new RefusedLineException("write '%s' in full".formatted(second));
        }

        switch (verb) {
            case "lock" -> require(operands.size() <= 2, verb); // more would be a program
            case "member" -> checkAddressesAmong(operands);
            case "hashkv" -> operands.stream().skip(1).forEach(scope::checkFile);
            case "snapshot" -> {
                operands.stream().skip(2).forEach(scope::checkFile);
                if (operands.contains("restore") && args.stream().noneMatch(it -> it.startsWith("--data-dir"))) {
                    throw new RefusedLineException("a restore needs --data-dir {scratch}/NAME");
                }
            }
            default -> {}
        }
        return verb.matches("watch|lock|elect")
                || (verb.equals("lease") && operands.contains("keep-alive") && !args.contains("--once"));
    }

    private void checkAddressesAmong(List<String> operands) {
        operands.stream()
                .filter(it -> it.matches("(?s).*[.:].*") && !it.matches("\\{\\w+\\.(id|name)}"))
                .forEach(scope::checkAddresses);
    }

    private static void require(boolean isAllowed, String word) {
        if (!isAllowed) {
            throw RefusedLineException.beyondTheLab(word);
        }
    }
}
