package turtlelab.node.transport.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.corruption.RevisionSpan;
import turtlelab.node.state.corruption.StateHashes;

/**
 * The text codec of state hash requests and responses: colon-separated numbers. A release that
 * changes what is hashed needs a new {@link #PATH}, because equal data would give different hashes.
 */
public final class StateHashCodec {
    public static final String PATH = "/members/sums/1";

    private static final Pattern REQUEST =
            Pattern.compile("index=(\\d{1,18})&of=(\\d{1,18}:\\d{1,18}(?:,\\d{1,18}:\\d{1,18})*)");
    private static final Pattern RESPONSE =
            Pattern.compile("([0-9a-f]{1,16}) (-?\\d{1,10})((?: -?\\d{1,10}:\\d{1,18}:-?\\d{1,18})*)");

    private StateHashCodec() {}

    /** Encodes a request as a query string. */
    static String write(StateHashes.Request request) {
        return "index=%d&of=%s"
                .formatted(
                        request.index(),
                        request.spans().stream()
                                .map(it -> it.from() + ":" + it.maxBytes())
                                .collect(Collectors.joining(",")));
    }

    /** Parses a request; empty if it is malformed. */
    public static Optional<StateHashes.Request> request(String query) {
        var found = REQUEST.matcher(query);
        if (!found.matches()) {
            return Optional.empty();
        }
        var spans = new ArrayList<RevisionSpan>();
        for (var text : found.group(2).split(",", -1)) {
            var numbers = numbers(text);
            spans.add(new RevisionSpan(numbers.get(0), numbers.get(1)));
        }
        return spans.size() > StateHashes.Request.MAX_SPANS
                ? Optional.empty()
                : Optional.of(new StateHashes.Request(Long.parseLong(found.group(1)), spans));
    }

    /** Encodes a member's response. */
    public static String write(MemberId member, StateHashes hashes) {
        return hashes.versions().stream()
                .map(it -> " " + it.crc() + ":" + it.next() + ":" + it.compacted())
                .collect(Collectors.joining("", member + " " + hashes.checkpoint(), ""));
    }

    /** Parses a response; empty if it is malformed or from another member. */
    static Optional<StateHashes> read(MemberId member, String text) {
        var found = RESPONSE.matcher(text.strip());
        if (!found.matches() || !found.group(1).equals(member.hex())) {
            return Optional.empty();
        }
        var versions = new ArrayList<RevisionSpan.Hash>();
        for (var sum : found.group(3).strip().split(" ", -1)) {
            if (!sum.isEmpty()) {
                var numbers = numbers(sum);
                var crc = numbers.get(0).intValue();
                versions.add(new RevisionSpan.Hash(crc, numbers.get(1), numbers.get(2)));
            }
        }
        return Optional.of(new StateHashes((int) Long.parseLong(found.group(2)), versions));
    }

    private static List<Long> numbers(String text) {
        return List.of(text.split(":", -1)).stream().map(Long::parseLong).toList();
    }
}
