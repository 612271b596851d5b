package turtlelab.labctl.lab.preflight;

import java.util.List;
import java.util.Map;

/** A lookup of display names for processes, such as "turtled" instead of "java". */
final class ProcessNames {

    /** Our own programs, by the packages that their main classes are in. */
    private static final Map<String, String> OURS = Map.of("turtlelab.node.", "turtled", "turtlelab.labctl.", "labctl");

    private ProcessNames() {}

    /** The program's name or executable; a question mark if unknown. */
    static String of(ProcessHandle process) {
        var args = List.of(process.info().arguments().orElse(new String[0]));
        return OURS.entrySet().stream()
                .filter(it -> args.stream().anyMatch(arg -> arg.startsWith(it.getKey())))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(process.info()::command)
                .orElse("?");
    }
}
