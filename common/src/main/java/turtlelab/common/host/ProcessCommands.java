package turtlelab.common.host;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The command lines with which this host detaches, records and ends a process, and opens a file. */
public final class ProcessCommands {
    /** For Macs, which have Perl and no setsid(1). */
    private static final List<String> SETSID_IN_PERL =
            List.of("perl", "-MPOSIX", "-e", "setsid; exec @ARGV or die $!", "--");

    /** A shell script that records its own process in $0, then execs "$@". */
    private static final String RECORD_AND_EXEC =
            "{ cat /proc/$$/stat >\"$0.own\" && mv \"$0.own\" \"$0\"; } 2>/dev/null; exec \"$@\"";

    private ProcessCommands() {}

    /**
     * The prefix that detaches a program from the user's terminal. Windows needs none, because Java gives a child
     * that inherits no stream a hidden console of its own.
     */
    public static List<String> detachPrefix() {
        if (HostSystem.isWindows()) {
            return List.of();
        }
        var search = ProgramSearch.of(System.getenv());
        return Stream.of(List.of("setsid"), SETSID_IN_PERL, List.of("nohup"))
                .filter(prefix -> search.find(prefix.getFirst()).isPresent())
                .findFirst()
                .orElse(List.of());
    }

    /** The prefix with which a program writes its {@link ProcessIdentity} to a file first; only Linux has one. */
    public static List<String> recordPrefix(Path file) {
        return ProcFs.exists() ? List.of("/bin/sh", "-c", RECORD_AND_EXEC, file.toString()) : List.of();
    }

    /** The prefix that delays a program until its standard input ends. */
    public static List<String> afterInputPrefix() {
        if (!HostSystem.isWindows()) {
            return List.of("sh", "-c", "read -r _; exec \"$@\"", "watchdog");
        }
        var args = new ArrayList<String>();
        args.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        args.addAll(HostSystem.jvmFlags());
        args.addAll(
                List.of("-Xmx16m", "-Xint", "-cp", System.getProperty("java.class.path"), AfterInput.class.getName()));
        return args;
    }

    /** The command that ends a process: by SIGTERM, or on Windows, which has no signals, by force. */
    public static List<String> terminate(long pid) {
        return HostSystem.isWindows()
                ? List.of("taskkill", "/F", "/PID", String.valueOf(pid))
                : List.of("sh", "-c", "kill " + pid);
    }

    /** The program that opens a file on the user's desktop; empty without a desktop. */
    public static Optional<String> fileOpener(Map<String, String> environment) {
        boolean hasDisplay = environment.containsKey("DISPLAY") || environment.containsKey("WAYLAND_DISPLAY");
        return switch (HostSystem.current()) {
            case MAC -> Optional.of("open");
            case WINDOWS -> Optional.of("explorer");
            case LINUX ->
                ProgramSearch.of(environment)
                        .find("xdg-open")
                        .filter(_ -> hasDisplay)
                        .map(Path::toString);
        };
    }

    /** The program behind {@link #afterInputPrefix} on a host without a POSIX shell. */
    public static final class AfterInput {
        private AfterInput() {}

        public static void main(String[] command) throws IOException {
            System.in.transferTo(OutputStream.nullOutputStream());
            new ProcessBuilder(command).inheritIO().start();
        }
    }
}
