package turtlelab.labctl.cli.support;

import java.net.InetSocketAddress;
import java.time.Duration;
import turtlelab.common.discovery.dns.DnsJavaResolver;
import turtlelab.common.text.GoDuration;
import turtlelab.drivers.exec.LabException;

/** Parsers and validators of option values, whose errors name the flag. */
public final class OptionValues {
    private OptionValues() {}

    /** A duration in Go's syntax: {@code 500ms}, {@code 2s}, {@code 1h}. */
    public static Duration duration(String flag, String text) {
        return GoDuration.parse(text)
                .filter(it -> !it.isNegative())
                .orElseThrow(() -> invalid("%s %s: use 500ms, 2s, 1h".formatted(flag, text)));
    }

    /** {@code HOST:PORT}; IPv6 in brackets. */
    public static InetSocketAddress address(String flag, String text) {
        try {
            return DnsJavaResolver.server(text);
        } catch (IllegalArgumentException e) {
            throw invalid("%s: %s".formatted(flag, e.getMessage()));
        }
    }

    /** Rejects a number below the minimum. */
    public static void atLeast(long min, String flag, long number) {
        if (number < min) {
            throw invalid("%s %d: use %d or more".formatted(flag, number, min));
        }
    }

    /** The URL, with {@code http://} added if it has no scheme. */
    public static String url(String text) {
        return text.contains("://") ? text : "http://" + text;
    }

    /** A usage error. */
    public static LabException invalid(String message) {
        return LabException.invalid(message);
    }
}
