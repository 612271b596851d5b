package turtlelab.etcdctl.flag;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import turtlelab.common.tls.TlsFiles;

/** Helpers for the global flags of both APIs. */
public final class GlobalFlags {

    public static final String ENDPOINTS = "endpoints";
    public static final String DEBUG = "debug";

    /** What the names of all variables begin with. */
    public static final String PREFIX = "ETCDCTL_";

    private GlobalFlags() {}

    /** Returns the environment variable for a flag. */
    public static String variable(String flag) {
        return PREFIX + flag.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Uses this timeout unless the flag was given. */
    public static void fallBack(ParsedFlags flags, Optional<Duration> limit, String flag) {
        limit.ifPresent(it -> flags.putIfAbsent(flag, it.toSeconds() + "s"));
    }

    /** Uses these TLS files unless the named flags were given. */
    public static void fallBack(ParsedFlags flags, TlsFiles files, String certificate, String key, String caFlag) {
        if (files.equals(TlsFiles.NONE)) {
            return;
        }
        flags.putIfAbsent(caFlag, files.caFile());
        if (!flags.has(certificate) && !flags.has(key)) {
            flags.putIfAbsent(certificate, files.certificate());
            flags.putIfAbsent(key, files.key());
        }
    }
}
