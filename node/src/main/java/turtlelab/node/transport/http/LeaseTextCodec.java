package turtlelab.node.transport.http;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import turtlelab.node.base.Bytes;
import turtlelab.node.lease.LeaseResult;
import turtlelab.node.lease.TimeToLiveRequest;

/**
 * The text codec of forwarded lease requests. {@code /leases} takes one hex ID per line and returns
 * a line for each. {@code /leases/internal} takes one ID and optionally the word {@code keys}, and
 * returns a line for the lease and one per key in Base64. A lease is {@code LEFT GRANTED} in
 * seconds, or {@code gone}. Parsing never throws: invalid text gives an empty result.
 */
final class LeaseTextCodec {
    private static final String GONE = "gone";
    private static final String KEYS = " keys";
    private static final int HEX = 16;

    private LeaseTextCodec() {}

    static String ids(List<Long> ids) {
        var text = new StringBuilder();
        ids.forEach(id -> text.append(Long.toHexString(id)).append('\n'));
        return text.toString();
    }

    static Optional<List<Long>> readIds(String text) {
        var ids = new ArrayList<Long>();
        try {
            text.lines().forEach(line -> ids.add(Long.parseUnsignedLong(line, HEX)));
            return Optional.of(ids);
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    static String request(TimeToLiveRequest request) {
        return Long.toHexString(request.id()) + (request.keys() ? KEYS : "");
    }

    static Optional<TimeToLiveRequest> readRequest(String text) {
        var keys = text.endsWith(KEYS);
        var id = keys ? text.substring(0, text.length() - KEYS.length()) : text;
        try {
            return Optional.of(new TimeToLiveRequest(Long.parseUnsignedLong(id, HEX), keys));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** Encodes results, one per line without keys. Accepts only those that a leader can return. */
    static String results(List<LeaseResult> results) {
        var text = new StringBuilder();
        results.forEach(result -> text.append(line(result)).append('\n'));
        return text.toString();
    }

    static Optional<List<LeaseResult>> readResults(String text) {
        try {
            return Optional.of(text.lines().map(line -> read(line, List.of())).toList());
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Encodes one result with its keys. */
    static String result(LeaseResult result) {
        var text = new StringBuilder(line(result)).append('\n');
        if (result instanceof LeaseResult.Alive(var _, var _, var keys)) {
            keys.forEach(key ->
                    text.append(Base64.getEncoder().encodeToString(key.raw())).append('\n'));
        }
        return text.toString();
    }

    static Optional<LeaseResult> readResult(String text) {
        var lines = text.lines().toList();
        try {
            return lines.isEmpty()
                    ? Optional.empty()
                    : Optional.of(read(lines.getFirst(), lines.subList(1, lines.size())));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static String line(LeaseResult result) {
        return switch (result) {
            case LeaseResult.Alive(var left, var granted, var _) -> left + " " + granted;
            case LeaseResult.NotFound _ -> GONE;
            case LeaseResult.Failed _, LeaseResult.TimedOut _ ->
                throw new IllegalArgumentException("not a result that a leader returns: " + result);
        };
    }

    private static LeaseResult read(String line, List<String> keys) {
        if (line.equals(GONE)) {
            return new LeaseResult.NotFound();
        }
        var fields = line.split(" ", -1);
        if (fields.length != 2) {
            throw new IllegalArgumentException("not two numbers: " + line);
        }
        return new LeaseResult.Alive(
                Long.parseLong(fields[0]),
                Long.parseLong(fields[1]),
                keys.stream()
                        .map(key -> Bytes.wrap(Base64.getDecoder().decode(key)))
                        .toList());
    }
}
