package turtlelab.classroom.lesson.check;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The values of placeholders: <code>{turtle1}</code>, <code>{leader}</code> and <code>{follower}
 * </code> are client URLs; each may end in {@code .peer}, {@code .name}, {@code .last-index},
 * {@code .commit-index}, {@code .term} or {@code .id}.
 *
 * @param values all other placeholders
 */
public record LessonPlaceholders(ObservedLab lab, Map<String, String> values) {
    private static final String NAME_SUFFIX = ".name";
    private static final Pattern NAME = Pattern.compile("\\\\?\\{([a-z][a-z0-9.-]*)}");

    /** The start of a line up to braces that belong to a shell, to curl, to a Go template, or to awk or jq. */
    private static final Pattern FOREIGN = Pattern.compile("(?:[$%{]|\\b(?:awk|jq) [^`|]*)$");

    private static final Pattern NODE_PLACEHOLDER = Pattern.compile(
            "(turtle[1-9][0-9]?|leader|follower)(\\.peer|\\.name|\\.id|\\.term|\\.last-index|\\.commit-index|)");
    private static final List<String> BUILT_IN = List.of(
            "behind",
            "host",
            "scratch",
            "endpoints",
            "peers",
            "clusters",
            "store-revision",
            "engine",
            "certs",
            "etcdutl",
            "older-etcd",
            "older-version",
            "newer-etcd",
            "newer-version");

    /** Returns a copy with the values captured from this history. One that is a node's URL also has a name. */
    public LessonPlaceholders with(Map<String, ValueCapture> captures, List<LessonObservation> history) {
        var all = new HashMap<>(values);
        captures.forEach((name, how) -> how.from(history).ifPresent(value -> {
            all.put(name, value);
            for (var node : lab.nodes()) {
                if (node.client().equals(value)) {
                    all.put(name + NAME_SUFFIX, node.name());
                }
            }
        }));
        return new LessonPlaceholders(lab, all);
    }

    /** Returns the undefined placeholders in this text. */
    public static List<String> unknown(String text, Collection<String> captures) {
        return NAME.matcher(text)
                .results()
                .filter(found -> !isLiteral(text, found, captures))
                .map(found -> found.group(1))
                .filter(name -> !isDefined(name, captures))
                .toList();
    }

    private static boolean isDefined(String name, Collection<String> captures) {
        return NODE_PLACEHOLDER.matcher(name).matches()
                || BUILT_IN.contains(name)
                || captures.stream().anyMatch(it -> name.equals(it) || name.equals(it + NAME_SUFFIX));
    }

    /** Whether these braces are text: they follow a backslash, or another program defines their name. */
    private static boolean isLiteral(String text, MatchResult found, Collection<String> captures) {
        var before = text.substring(text.lastIndexOf('\n', found.start()) + 1, found.start());
        return found.group().startsWith("\\")
                || (!isDefined(found.group(1), captures)
                        && FOREIGN.matcher(before).find());
    }

    /** Returns examples for spelling suggestions. */
    public static List<String> examples() {
        var ofNodes = Stream.of("turtle1", "turtle1.peer", "turtle1.id", "leader", "leader.name");
        return Stream.of(ofNodes, Stream.of("follower"), BUILT_IN.stream())
                .flatMap(it -> it)
                .toList();
    }

    /** Expands the placeholders; one without a value yet is written in upper case. */
    public String expand(String text) {
        return NAME.matcher(text).replaceAll(found -> {
            var name = found.group(1);
            if (isLiteral(text, found, values.keySet())) {
                return "{" + name + "}";
            }
            var value = value(name).orElse(name.toUpperCase(Locale.ROOT));
            return Matcher.quoteReplacement(value);
        });
    }

    /** Whether every placeholder in this text has a value. */
    public boolean canExpand(String text) {
        return NAME.matcher(text)
                .results()
                .allMatch(found -> isLiteral(text, found, values.keySet())
                        || value(found.group(1)).isPresent());
    }

    private Optional<String> value(String name) {

        var ofNode = NODE_PLACEHOLDER.matcher(name);
        return ofNode.matches()
                ? node(ofNode.group(1)).flatMap(it -> part(it, ofNode.group(2)))
                : Optional.ofNullable(values.get(name)).or(() -> ofLab(name));
    }

    private Optional<String> ofLab(String name) {
        var value = switch (name) {
            case "behind" -> String.join(", ", lab.behind());
            case "endpoints" -> ofNodes(ObservedLab.Node::client);
            case "peers" -> ofNodes(it -> it.name() + "=" + it.peer());
            case "clusters" -> String.valueOf(lab.clusters());
            case "store-revision" -> lab.fact(LabFact.REVISION).orElse("");
            default -> "";
        };
        return Optional.of(value).filter(it -> !it.isEmpty());
    }

    private String ofNodes(Function<ObservedLab.Node, String> part) {
        return lab.nodes().stream().map(part).collect(Collectors.joining(","));
    }

    private Optional<ObservedLab.Node> node(String name) {
        return switch (name) {
            case "leader" -> lab.node(lab.leader());
            case "follower" ->
                lab.nodes().stream()
                        .filter(it -> it.hasLeader() && !it.name().equals(lab.leader()))
                        .findFirst();
            default -> lab.node(name);
        };
    }

    private Optional<String> part(ObservedLab.Node node, String part) {
        return switch (part) {
            case ".peer" -> Optional.of(node.peer());
            case ".name" -> Optional.of(node.name());
            case ".term" -> Optional.of(node.term()).filter(it -> it > 0).map(String::valueOf);
            case ".last-index" -> lab.fact(LabFact.LAST_INDEX, node.name());
            case ".commit-index" -> lab.fact(LabFact.COMMIT_INDEX, node.name());
            case ".id" -> lab.member(node.name()).map(ObservedLab.Member::id);
            default -> Optional.of(node.client());
        };
    }
}
