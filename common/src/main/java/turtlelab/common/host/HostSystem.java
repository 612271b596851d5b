package turtlelab.common.host;

import java.lang.ProcessBuilder.Redirect;
import java.util.List;

/** The operating system of the host. Every Unix other than macOS is treated as Linux. */
public enum HostSystem {
    LINUX,
    MAC,
    WINDOWS;

    private static final HostSystem CURRENT = named(reportedName());

    public static HostSystem current() {
        return CURRENT;
    }

    /** The system's name as Java reports it, such as {@code Mac OS X}. */
    public static String reportedName() {
        return System.getProperty("os.name", "");
    }

    public static boolean isWindows() {
        return CURRENT == WINDOWS;
    }

    private static HostSystem named(String name) {
        if (name.startsWith("Windows")) {
            return WINDOWS;
        }
        return name.startsWith("Mac") ? MAC : LINUX;
    }

    /** The input of a child process that must read nothing. */
    public static Redirect emptyInput() {
        return Redirect.from(Redirect.DISCARD.file());
    }

    /** The flags that every JVM of labctl needs on this host. The launcher's file windows-flags explains them. */
    public static List<String> jvmFlags() {
        return isWindows()
                ? List.of("-Djdk.lang.Process.allowAmbiguousCommands=false", "-Dline.separator=\n")
                : List.of();
    }
}
