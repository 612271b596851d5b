package turtlelab.node.peer.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.sum.Stretch;
import turtlelab.node.state.sum.Sums;

/**
 * The text codec of state hash requests and responses: colon-separated numbers. A release that changes what is hashed needs a new {@link #PATH}, because equal data would give different hashes.
 */
public final class SumsText {
    public static final String PATH = "/members/sums/1";

    private static final Pattern QUESTION =
            Pattern.compile("index=(\\d{1,18})&of=(\\d{1,18}:\\d{1,18}(?:,\\d{1,18}:\\d{1,18})*)");
    private static final Pattern ANSWER =
            Pattern.compile(
                    "([0-9a-f]{1,16}) (-?\\d{1,10})((?: -?\\d{1,10}:\\d{1,18}:-?\\d{1,18})*)");

    private SumsText() {}

    /**
 * Encodes a request as a query string.
 */
    static String write(Sums.Question question) {
        return "index=%d&of=%s"
                .formatted(
                        question.index(),
                        question.stretches().stream()
                                .map(it -> it.from() + ":" + it.enough())
                                .collect(Collectors.joining(",")));
    }

    /**
 * Parses a request; empty if it is malformed.
 */
    public static Optional<Sums.Question> question(String query) {
        var found = QUESTION.matcher(query);
        if (!found.matches()) {
            return Optional.empty();
        }
        var stretches = new ArrayList<Stretch>();
        for (var text : found.group(2).split(",", -1)) {
            var numbers = numbers(text);
            stretches.add(new Stretch(numbers.get(0), numbers.get(1)));
        }
        return stretches.size() > Sums.Question.MOST_STRETCHES
                ? Optional.empty()
                : Optional.of(new Sums.Question(Long.parseLong(found.group(1)), stretches));
    }

    /**
 * Encodes a member's response.
 */
    public static String write(MemberId member, Sums sums) {
        return sums.versions().stream()
                .map(it -> " " + it.crc() + ":" + it.next() + ":" + it.compacted())
                .collect(Collectors.joining("", member + " " + sums.cut(), ""));
    }

    /**
 * Parses a response; empty if it is malformed or from another member.
 */
    static Optional<Sums> read(MemberId member, String text) {
        var found = ANSWER.matcher(text.strip());
        if (!found.matches() || !found.group(1).equals(member.hex())) {
            return Optional.empty();
        }
        var versions = new ArrayList<Stretch.Sum>();
        for (var sum : found.group(3).strip().split(" ", -1)) {
            if (!sum.isEmpty()) {
                var numbers = numbers(sum);
                var crc = numbers.get(0).intValue();
                versions.add(new Stretch.Sum(crc, numbers.get(1), numbers.get(2)));
            }
        }
        return Optional.of(new Sums((int) Long.parseLong(found.group(2)), versions));
    }

    private static List<Long> numbers(String text) {
        return List.of(text.split(":", -1)).stream().map(Long::parseLong).toList();
    }
}
