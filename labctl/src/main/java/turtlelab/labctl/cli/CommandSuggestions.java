package turtlelab.labctl.cli;

import static java.util.Map.entry;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.base.Spelling;
import turtlelab.labctl.fault.model.FaultKind;

/** A source of suggestions for mistyped commands, and for command names from other tools. */
final class CommandSuggestions {

    /** Guesses, and the commands that they stand for. The guess itself follows a command that ends with a space. */
    private static final Map<String, String> SYNONYMS = Map.ofEntries(
            entry("list ls ps nodes info show health stat stats state", "status"),
            entry("top", "status --watch"),
            entry("ui gui web dashboard", "view"),
            entry("create run launch raise boot begin", "up"),
            entry("destroy delete rm clean teardown", "down"),
            entry("reload reboot", "restart"),
            entry("reset", "restart --empty"),
            entry("backup", "ctl snapshot save FILE"),
            entry("restore", "restart --from FILE"),
            entry("log tail", "logs"),
            entry("crash", "kill"),
            entry("halt shutdown quit", "stop"),
            entry("suspend freeze", "pause"),
            entry("unpause continue thaw", "resume"),
            entry("ssh shell sh bash attach", "exec"),
            entry("conf settings env", "config"),
            entry("check diagnose", "doctor"),
            entry("grow scale", "add"),
            entry("shrink leave", "remove"),
            entry("benchmark perf", "bench"),
            entry("etcdctl client", "ctl"),
            entry("members", "ctl member list"),
            entry("get set put del watch txn lease lock elect endpoint alarm compaction defrag", "ctl "),
            entry("member snapshot cluster-health auth user role", "ctl "));

    /** The same within a group of commands. */
    private static final Map<String, String> SUBCOMMAND_SYNONYMS = Map.of(
            "ls status show", "list",
            "ls list status", "show",
            "rm remove delete clear undo stop", "heal",
            "remove delete", "rm",
            "rm delete", "remove");

    private CommandSuggestions() {}

    /** The command to suggest for an unknown one; empty if none is close. */
    static Optional<String> nearest(String word, Collection<String> commands) {
        boolean isRoot = commands.contains(CtlCommand.NAME);
        return findSynonym(word, isRoot ? Map.of() : SUBCOMMAND_SYNONYMS, commands)
                .or(() -> findSynonym(word, SYNONYMS, commands).filter(it -> isRoot || !it.contains(" ")))
                .or(() -> faultCommand(word, commands))
                .or(() -> commands.stream()
                        .filter(command -> isTypoOf(word, command))
                        .findFirst());
    }

    private static Optional<String> findSynonym(
            String word, Map<String, String> synonyms, Collection<String> commands) {
        return synonyms.entrySet().stream()
                .filter(it -> List.of(it.getKey().split(" ", -1)).contains(word))
                .map(Map.Entry::getValue)
                .filter(it -> commands.contains(it.split(" ", -1)[0]))
                .sorted()
                .findFirst()
                .map(it -> it.endsWith(" ") ? it + word : it);
    }

    /** The way to inject or heal a fault, from the commands of labctl or from those of {@code labctl fault}. */
    private static Optional<String> faultCommand(String word, Collection<String> commands) {
        if (!commands.contains("fault") && !commands.contains("heal")) {
            return Optional.empty();
        }
        var group = commands.contains("fault") ? "fault " : "";
        boolean isKind =
                Arrays.stream(FaultKind.values()).anyMatch(it -> it.label().equals(word));
        return switch (word) {
            case "heal" -> Optional.of(group + "heal");
            case "inject" -> Optional.of(group + "add");
            default -> isKind ? Optional.of(group + "add " + word) : Optional.empty();
        };
    }

    /** The same letters in another order, or one letter too many, too few or wrong. */
    private static boolean isTypoOf(String word, String command) {
        return sorted(word).equals(sorted(command)) || Spelling.distance(word, command) <= 1;
    }

    private static String sorted(String word) {
        var letters = word.toCharArray();
        Arrays.sort(letters);
        return new String(letters);
    }
}
