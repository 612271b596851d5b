package turtlelab.ctl.flag;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import turtlelab.join.tls.TlsFiles;

/** What the flags that every command takes have in common, whichever API it speaks. */
public final class GlobalFlags {

    public static final String ENDPOINTS = "endpoints";
    public static final String DEBUG = "debug";

    /** What the names of all variables begin with. */
    public static final String PREFIX = "ETCDCTL_";

    private GlobalFlags() {}

    /** The variable of the environment that stands for a flag. */
    public static String variable(String flag) {
        return PREFIX + flag.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Puts this limit in place of one that was not named. */
    public static void fallBack(Flags flags, Optional<Duration> limit, String flag) {
        limit.ifPresent(it -> flags.putIfAbsent(flag, it.toSeconds() + "s"));
    }

    /**
     * Puts these files in place of those that were not named by the flags that an API has for them.
     */
    public static void fallBack(
            Flags flags, TlsFiles files, String certificate, String key, String authorities) {
        if (files.equals(TlsFiles.NONE)) {
            return;
        }
        flags.putIfAbsent(authorities, files.authorities());
        if (!flags.has(certificate) && !flags.has(key)) {
            flags.putIfAbsent(certificate, files.certificate());
            flags.putIfAbsent(key, files.key());
        }
    }
}
