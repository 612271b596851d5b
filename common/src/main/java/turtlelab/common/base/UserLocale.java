package turtlelab.common.base;

import com.google.common.base.Utf8;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.common.host.HostSystem;
import turtlelab.common.host.ProcFs;

/**
 * The user's locale. The JVM decodes arguments and paths by its locale, so the launchers give it
 * one of UTF-8, and keep the user's {@code LC_ALL} in a variable of their own.
 */
public final class UserLocale {
    private static final String KEPT = "TURTLE_LC_ALL";
    private static final char REPLACEMENT = '\ufffd';

    private UserLocale() {}

    /** Gives the user's locale back to the environment of a program of theirs. */
    public static void restore(Map<String, String> environment) {
        var kept = environment.remove(KEPT);
        if (kept != null) {
            environment.compute("LC_ALL", (_, _) -> kept.isEmpty() ? null : kept);
        }
    }

    /** The user's own {@code LC_ALL}; empty if they have none. */
    public static String lcAll(Map<String, String> environment) {
        return environment.getOrDefault(KEPT, environment.getOrDefault("LC_ALL", ""));
    }

    /** Why this process must not go on, if the JVM has replaced bytes that it was given. */
    public static Optional<String> findUndecoded(String... args) {
        if (Stream.of(args).anyMatch(UserLocale::isReplaced) && !isCommandLineIntact()) {
            return Optional.of(explain("an argument", "pass such a value on standard input"));
        }
        if (isReplaced(System.getProperty("user.dir", ""))) {
            return Optional.of(explain("the name of the working directory", "rename it"));
        }
        for (var variable : System.getenv().entrySet()) {
            if (isReplaced(variable.getValue()) && variable.getKey().matches("(ETCD|ETCDCTL|LAB)_.*")) {
                return Optional.of(explain(variable.getKey(), "change it"));
            }
        }
        return Optional.empty();
    }

    private static boolean isReplaced(String text) {
        return text.indexOf(REPLACEMENT) >= 0;
    }

    /** Whether the user typed the replacement character itself. Only Linux can tell. */
    private static boolean isCommandLineIntact() {
        try {
            return isUtf8() && Utf8.isWellFormed(Files.readAllBytes(ProcFs.ofSelf("cmdline")));
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean isUtf8() {
        return "UTF-8".equals(System.getProperty("native.encoding")) || HostSystem.current() != HostSystem.LINUX;
    }

    private static String explain(String what, String fix) {
        return isUtf8()
                ? what + " is not UTF-8, and would be changed: " + fix
                : what + " is not ASCII, and this system lacks the locale C.UTF-8: install it";
    }
}
