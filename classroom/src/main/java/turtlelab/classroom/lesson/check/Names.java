package turtlelab.classroom.lesson.check;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The values of placeholders: <code>{turtle1}</code>, <code>{leader}</code> and <code>{follower}</code> are client URLs; each may end in {@code .peer}, {@code .name} or {@code .id}.
 * @param words all other placeholders
 */
public record Names(Scene scene, Map<String, String> words) {
    private static final Pattern NAME = Pattern.compile("\\{([a-z][a-z0-9.-]*)}");
    private static final Pattern OF_NODE =
            Pattern.compile("(turtle[1-9][0-9]?|leader|follower)(\\.peer|\\.name|\\.id|)");
    private static final List<String> OWN = List.of("behind", "host", "scratch");

    /**
 * Returns a copy with the values captured from this history.
 */
    public Names with(Map<String, Learned> learned, List<Moment> history) {
        var all = new HashMap<>(words);
        learned.forEach((name, how) -> how.from(history).ifPresent(it -> all.put(name, it)));
        return new Names(scene, all);
    }

    /**
 * Returns the undefined placeholders in this text.
 */
    public static List<String> unknown(String text, Collection<String> learned) {
        return NAME.matcher(text)
                .results()
                .map(found -> found.group(1))
                .filter(name -> !OF_NODE.matcher(name).matches())
                .filter(name -> !OWN.contains(name) && !learned.contains(name))
                .toList();
    }

    /**
 * Returns examples for spelling suggestions.
 */
    public static List<String> examples() {
        var ofNodes = Stream.of("turtle1", "turtle1.peer", "turtle1.id", "leader", "leader.name");
        return Stream.of(ofNodes, Stream.of("follower"), OWN.stream()).flatMap(it -> it).toList();
    }

    /**
 * Expands the placeholders; one without a value yet is written in upper case.
 */
    public String in(String text) {
        return NAME.matcher(text)
                .replaceAll(
                        found -> {
                            var name = found.group(1);
                            var value = value(name).orElse(name.toUpperCase(Locale.ROOT));
                            return Matcher.quoteReplacement(value);
                        });
    }

    /**
 * Whether every placeholder in this text has a value.
 */
    public boolean know(String text) {
        return NAME.matcher(text).results().allMatch(found -> value(found.group(1)).isPresent());
    }

    private Optional<String> value(String name) {
        if (name.equals("behind")) {
            return Optional.of(String.join(", ", scene.behind())).filter(it -> !it.isEmpty());
        }
        var ofNode = OF_NODE.matcher(name);
        return ofNode.matches()
                ? node(ofNode.group(1)).flatMap(it -> part(it, ofNode.group(2)))
                : Optional.ofNullable(words.get(name));
    }

    private Optional<Scene.Node> node(String name) {
        return switch (name) {
            case "leader" -> scene.node(scene.leader());
            case "follower" ->
                    scene.nodes().stream()
                            .filter(it -> it.isHealthy() && !it.name().equals(scene.leader()))
                            .findFirst();
            default -> scene.node(name);
        };
    }

    private Optional<String> part(Scene.Node node, String part) {
        return switch (part) {
            case ".peer" -> Optional.of(node.peer());
            case ".name" -> Optional.of(node.name());
            case ".id" -> scene.member(node.name()).map(Scene.Member::id);
            default -> Optional.of(node.client());
        };
    }
}
