package turtlelab.labctl.fault.model;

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
 * A fault as written on the command line or in a script: {@code delay leader / rest 100ms, for
 * 15s}. Roles are not resolved yet.
 *
 * @param options keyed by name without dashes; a boolean flag has an empty value
 */
public record FaultSpec(
        FaultKind kind, String spelling, List<List<String>> groups, String amount, Map<String, String> options) {

    /** The option with which a scenario's script leaves out an outage that its process cannot meet. */
    public static final String IF_POSSIBLE = "if-possible";

    private static final String CHANGE_KEYS = "change-keys";
    private static final String WRITE_TO = "write-to";
    private static final Set<String> PREFIX_OPTIONS = Set.of(CHANGE_KEYS, WRITE_TO);
    private static final List<String> OPTIONS =
            List.of("for", "every", "jitter", "one-way", "clients", "force", CHANGE_KEYS, WRITE_TO, IF_POSSIBLE);
    private static final Pattern OPTION =
            Pattern.compile("(?i)[\\s,]+(?:--|(?=(?:%s)(?:[\\s,]|$)))".formatted(String.join("|", OPTIONS)));
    private static final Pattern AMOUNT = Pattern.compile("(?<=^|\\s)[-+]?\\d\\S*");

    /** Parses a spec; throws {@link InvalidFaultException} if it is invalid. */
    public static FaultSpec parse(String text) {
        var parts = List.of(OPTION.split(text.strip(), -1));
        var head = (parts.getFirst().toLowerCase(Locale.ROOT) + " ").split("\\s", 2);
        var kind = FaultKind.parse(head[0]);
        var amount = AMOUNT.matcher(head[1]);
        var spec = kind.unit() != FaultUnit.NONE && amount.find()
                ? new FaultSpec(
                        kind,
                        head[0],
                        groupsIn(AMOUNT.matcher(head[1]).replaceFirst("")),
                        amount.group(),
                        optionsIn(parts))
                : new FaultSpec(kind, head[0], groupsIn(head[1]), kind.defaultAmount(), optionsIn(parts));
        spec.check();
        return spec;
    }

    /** Whether a word is a role or an option, and so cannot name a client. */
    public static boolean isKeyword(String word) {
        return OPTIONS.contains(word) || TargetResolver.ROLES.contains(word);
    }

    private static List<List<String>> groupsIn(String text) {
        return Stream.of(text.split("[|/]", -1))
                .map(group -> Stream.of(group.split("[\\s,]+", -1))
                        .filter(it -> !it.isEmpty())
                        .toList())
                .filter(it -> !it.isEmpty())
                .toList();
    }

    private static Map<String, String> optionsIn(List<String> parts) {
        var options = new TreeMap<String, String>();
        for (var part : parts.subList(1, parts.size())) {
            var tokens = (part + " ").split("[\\s=]", 2);
            var name = InvalidFaultException.oneOf("option", tokens[0].toLowerCase(Locale.ROOT), OPTIONS);
            var value = tokens[1].strip();
            options.put(name, PREFIX_OPTIONS.contains(name) ? value : value.toLowerCase(Locale.ROOT));
        }
        return options;
    }

    private void check() {
        if (kind.isClientOutage()) {
            if (groups.size() != 1 || groups.getFirst().size() != 1) {
                throw new InvalidFaultException("expected: " + kind.usage() + ", with the name of one client");
            }
        } else if (groups.isEmpty() == kind.needsNodes() || (groups.size() > 1 && !kind.isLinkFault())) {
            throw new InvalidFaultException("expected: "
                    + kind.usage()
                    + (kind.needsNodes() ? ", with names of nodes or " + String.join(", ", TargetResolver.ROLES) : ""));
        }
        options.forEach(this::checkOption);
        var _ = intensity();
        var _ = duration();
    }

    private void checkOption(String name, String value) {
        boolean fits = switch (name) {
            case "for" -> !kind.isInstant();
            case CHANGE_KEYS -> kind.isClientOutage();
            case WRITE_TO -> kind == FaultKind.LOSE_RESPONSE;
            case IF_POSSIBLE -> kind.isClientOutage() && value.isEmpty();
            case "every" -> kind.isPeriodic();
            case "jitter" -> kind == FaultKind.DELAY;
            case "one-way" -> kind.isLinkFault() && kind.needsNodes() && kind != FaultKind.RESET;
            case "clients" -> kind.isLinkFault() && kind.needsNodes() && value.isEmpty();
            default -> value.isEmpty();
        };
        if (!fits) {
            throw new InvalidFaultException(
                    "%s takes no --%s %s".formatted(spelling, name, value).strip());
        }
        if (PREFIX_OPTIONS.contains(name) && value.isEmpty()) {
            throw new InvalidFaultException("--" + name + " needs a prefix, such as config/");
        }
        if (name.equals("one-way")) {
            InvalidFaultException.oneOf("direction", value, List.of("in", "out"));
        }
    }

    Fault.Intensity intensity() {
        return new Fault.Intensity(
                kind.unit().parse(spelling, amount),
                millis("jitter", FaultUnit.TIME).orElse(0L),
                millis("every", FaultUnit.LENGTH).orElse(2_000L));
    }

    /** The time after which the fault expires. */
    public Optional<Duration> duration() {
        return millis("for", FaultUnit.LENGTH).map(Duration::ofMillis);
    }

    private Optional<Long> millis(String option, FaultUnit faultUnit) {
        return Optional.ofNullable(options.get(option)).map(it -> (long) faultUnit.parse("--" + option, it));
    }

    /** Whether it may break the quorum. */
    public boolean isForced() {
        return options.containsKey("force");
    }

    /** The prefix under which labctl changes keys during a client outage. */
    public Optional<String> changedPrefix() {
        return Optional.ofNullable(options.get(CHANGE_KEYS));
    }

    /** The prefix of the keys whose write loses its response; empty for any write. */
    public String writtenPrefix() {
        return options.getOrDefault(WRITE_TO, "");
    }

    /** This fault for a write to keys with this prefix. */
    public FaultSpec writingTo(String prefix) {
        var all = new TreeMap<>(options);
        all.put(WRITE_TO, prefix);
        var spec = new FaultSpec(kind, spelling, groups, amount, all);
        spec.check();
        return spec;
    }

    public boolean isOptional() {
        return options.containsKey(IF_POSSIBLE);
    }

    public FaultSpec without(String option) {
        var rest = new TreeMap<>(options);
        rest.remove(option);
        return new FaultSpec(kind, spelling, groups, amount, rest);
    }

    public boolean affectsClients() {
        return options.containsKey("clients");
    }

    /** Whether resolving it in a lab of these nodes requires the current leader. */
    public boolean needsLeader(List<String> nodes) {
        return (kind.isLinkFault() && groups.isEmpty()) || TargetResolver.needsLeader(names(), nodes);
    }

    /** The names and roles in all its groups. */
    public List<String> names() {
        return groups.stream().flatMap(List::stream).toList();
    }

    /** The fault as it can be parsed again, without {@code for} and {@code force}. */
    public String describe() {
        return describe(groups);
    }

    /** Describes the fault, with these nodes in place of roles. */
    String describe(List<List<String>> nodes) {
        var tokens = new ArrayList<>(List.of(
                spelling, nodes.stream().map(it -> String.join(",", it)).collect(Collectors.joining(" | ")), amount));
        options.forEach((name, value) -> {
            if (!Set.of("for", "force").contains(name)) {
                tokens.addAll(List.of("--" + name, value));
            }
        });
        tokens.removeIf(String::isEmpty);
        return String.join(" ", tokens);
    }
}
