package turtlelab.labctl.fault.kind;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fault as written on the command line or in a script: {@code delay leader / rest 100ms, for 15s}. Roles are not resolved yet.
 * @param options keyed by name without dashes; a boolean flag has an empty value
 */
public record Wish(
        Kind kind,
        String spelling,
        List<List<String>> groups,
        String amount,
        Map<String, String> options) {

    private static final List<String> OPTIONS =
            List.of("for", "every", "jitter", "one-way", "clients", "force");
    private static final Pattern OPTION =
            Pattern.compile(
                    "[\\s,]+(?:--|(?=(?:%s)(?:[\\s,]|$)))".formatted(String.join("|", OPTIONS)));
    private static final Pattern AMOUNT = Pattern.compile("(?<=^|\\s)[-+]?\\d\\S*");

    /**
 * Parses a spec; throws {@link Misspoken} if it is invalid.
 */
    public static Wish parse(String text) {
        var parts = List.of(OPTION.split(text.strip().toLowerCase(Locale.ROOT), -1));
        var head = (parts.getFirst() + " ").split("\\s", 2);
        var kind = Kind.parse(head[0]);
        var amount = AMOUNT.matcher(head[1]);
        var wish =
                kind.measure() != Measure.NONE && amount.find()
                        ? new Wish(
                                kind,
                                head[0],
                                groupsIn(AMOUNT.matcher(head[1]).replaceFirst("")),
                                amount.group(),
                                optionsIn(parts))
                        : new Wish(
                                kind,
                                head[0],
                                groupsIn(head[1]),
                                kind.usualAmount(),
                                optionsIn(parts));
        wish.check();
        return wish;
    }

    private static List<List<String>> groupsIn(String text) {
        return Stream.of(text.split("[|/]", -1))
                .map(
                        group ->
                                Stream.of(group.split("[\\s,]+", -1))
                                        .filter(it -> !it.isEmpty())
                                        .toList())
                .filter(it -> !it.isEmpty())
                .toList();
    }

    private static Map<String, String> optionsIn(List<String> parts) {
        var options = new TreeMap<String, String>();
        for (var part : parts.subList(1, parts.size())) {
            var words = (part + " ").split("[\\s=]", 2);
            options.put(Misspoken.oneOf("option", words[0], OPTIONS), words[1].strip());
        }
        return options;
    }

    private void check() {
        if (groups.isEmpty() == kind.needsNodes() || (groups.size() > 1 && !kind.isOfLinks())) {
            throw new Misspoken(
                    "expected: "
                            + kind.usage()
                            + (kind.needsNodes()
                                    ? ", with names of nodes or " + String.join(", ", Cast.ROLES)
                                    : ""));
        }
        options.forEach(this::checkOption);
        var _ = dose();
        var _ = length();
    }

    private void checkOption(String name, String value) {
        boolean fits =
                switch (name) {
                    case "for" -> kind != Kind.RESTART;
                    case "every" -> kind.hasRhythm();
                    case "jitter" -> kind == Kind.DELAY;
                    case "one-way" -> kind.isOfLinks() && kind.needsNodes() && kind != Kind.RESET;
                    case "clients" -> kind.isOfLinks() && kind.needsNodes() && value.isEmpty();
                    default -> value.isEmpty();
                };
        if (!fits) {
            throw new Misspoken("%s takes no --%s %s".formatted(spelling, name, value).strip());
        }
        if (name.equals("one-way")) {
            Misspoken.oneOf("direction", value, List.of("in", "out"));
        }
    }

    Fault.Dose dose() {
        return new Fault.Dose(
                kind.measure().read(spelling, amount),
                millis("jitter", Measure.TIME).orElse(0L),
                millis("every", Measure.LENGTH).orElse(2_000L));
    }

    /**
 * The time after which the fault expires.
 */
    public Optional<Duration> length() {
        return millis("for", Measure.LENGTH).map(Duration::ofMillis);
    }

    private Optional<Long> millis(String option, Measure measure) {
        return Optional.ofNullable(options.get(option))
                .map(it -> (long) measure.read("--" + option, it));
    }

    /**
 * Whether it may break the quorum.
 */
    public boolean isForced() {
        return options.containsKey("force");
    }

    public boolean hitsClients() {
        return options.containsKey("clients");
    }

    /**
 * Whether resolving it requires the current leader.
 */
    public boolean needsLeader() {
        return (kind.isOfLinks() && groups.isEmpty())
                || groups.stream()
                        .flatMap(List::stream)
                        .anyMatch(Set.of("leader", "follower", "followers")::contains);
    }

    /**
 * Describes the fault, with these nodes in place of roles.
 */
    String wordsFor(List<List<String>> nodes) {
        var words =
                new ArrayList<>(
                        List.of(
                                spelling,
                                nodes.stream()
                                        .map(it -> String.join(",", it))
                                        .collect(Collectors.joining(" | ")),
                                amount));
        options.forEach(
                (name, value) -> {
                    if (!Set.of("for", "force").contains(name)) {
                        words.addAll(List.of("--" + name, value));
                    }
                });
        words.removeIf(String::isEmpty);
        return String.join(" ", words);
    }
}
