package turtlelab.node.http.gateway;

import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A parser for the {@code Grpc-Timeout} header: a number and one of the units H, M, S, m, u, n. */
final class GrpcTimeout {
    /** A shorter timeout expires before the call starts. */
    static final long MIN_NANOS = 1_000;

    static final String HEADER = "grpc-timeout";

    private GrpcTimeout() {}

    /**
     * The timeout in nanoseconds; empty if there is none.
     *
     * @throws BadJsonException with the error text of etcd's gateway
     */
    static OptionalLong nanos(Map<String, String> headers) throws BadJsonException {
        for (var header : headers.entrySet()) {
            if (header.getKey().equalsIgnoreCase(HEADER)) {
                return nanos(header.getValue());
            }
        }
        return OptionalLong.empty();
    }

    /**
     * As {@link #nanos(Map)}.
     *
     * @param header null if absent
     */
    static OptionalLong nanos(@Nullable String header) throws BadJsonException {
        return header == null || header.isEmpty() ? OptionalLong.empty() : OptionalLong.of(read(header));
    }

    private static long read(String text) throws BadJsonException {
        var end = text.length() - 1;
        try {
            return unit(text, end).toNanos(Long.parseLong(text.substring(0, end)));
        } catch (NumberFormatException _) {
            throw bad(text);
        }
    }

    private static TimeUnit unit(String text, int end) throws BadJsonException {
        return switch (text.charAt(end)) {
            case 'H' -> TimeUnit.HOURS;
            case 'M' -> TimeUnit.MINUTES;
            case 'S' -> TimeUnit.SECONDS;
            case 'm' -> TimeUnit.MILLISECONDS;
            case 'u' -> TimeUnit.MICROSECONDS;
            case 'n' -> TimeUnit.NANOSECONDS;
            default -> throw bad(text);
        };
    }

    private static BadJsonException bad(String text) {
        return new BadJsonException("invalid grpc-timeout: " + text);
    }
}
