package turtlelab.common.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Searches for live processes by what Java does not know of them: with {@code /proc}, else with {@code ps}. */
public final class ProcessSearch {

    private static final long PS_TIMEOUT_SECONDS = 10;

    private ProcessSearch() {}

    /** The members of a process group, without zombies. A host without process groups has none. */
    public static List<ProcessHandle> inGroup(long group) {
        if (!ProcFs.exists()) {
            return queryPs(List.of("-o", "pgid=", "-o", "state="), it -> it.matches(group + " +[^Z ].*"));
        }
        var stat = Pattern.compile("(?s).*\\) [^Z] \\d+ " + group + " [^)]*");
        return ProcessHandle.allProcesses()
                .filter(it -> stat.matcher(read(it, "stat")).matches())
                .toList();
    }

    /** The processes that have inherited this variable, whose value must be unique. Windows does not tell. */
    public static List<ProcessHandle> withVariable(String name, String value) {
        var entry = name + "=" + value;
        if (!ProcFs.exists()) {
            return queryPs(List.of("-E", "-ww", "-o", "command="), it -> it.contains(entry));
        }
        return ProcessHandle.allProcesses()
                .filter(it -> read(it, "environ").contains(entry))
                .toList();
    }

    private static String read(ProcessHandle process, String file) {
        try {
            return Files.readString(ProcFs.ofProcess(process.pid(), file), ISO_8859_1);
        } catch (IOException _) { // another user's, or gone
            return "";
        }
    }

    /** Reads while ps runs, since the list of all processes does not fit into a pipe. */
    private static List<ProcessHandle> queryPs(List<String> columns, Predicate<String> wanted) {
        if (HostSystem.isWindows()) {
            return List.of();
        }
        var args = new ArrayList<>(List.of("ps", "-A", "-o", "pid="));
        args.addAll(columns);
        try {
            var ps = new ProcessBuilder(args)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            CompletableFuture.delayedExecutor(PS_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .execute(ps::destroyForcibly);
            try (var out = ps.inputReader(ISO_8859_1)) {
                return out.lines()
                        .map(it -> it.strip().split(" +", 2))
                        .filter(it -> it.length == 2 && it[0].matches("\\d{1,9}") && wanted.test(it[1]))
                        .flatMap(it -> ProcessHandle.of(Long.parseLong(it[0])).stream())
                        .toList();
            }
        } catch (IOException _) { // this host has no ps
            return List.of();
        }
    }
}
