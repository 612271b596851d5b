package turtlelab.system.rules;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A rule that each link in a document points to an existing file and, after {@code #}, to a heading
 * in it. Web addresses are not followed.
 *
 * @param text reads a document
 */
record LinkRule(Predicate<Path> exists, Function<Path, String> text) implements FileRule {

    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s#]*)(?:#([^)\\s]*))?\\)");

    @Override
    public List<RuleViolation> check(SourceFile source) {
        if (!source.is("md")) return List.of();
        var findings = new ArrayList<RuleViolation>();
        var lines = source.lines();
        for (int i = 0; i < lines.size(); i++) {
            var links = LINK.matcher(lines.get(i));
            while (links.find()) {
                int line = i + 1;
                problem(source, links.group(1), Optional.ofNullable(links.group(2)))
                        .ifPresent(what -> findings.add(source.violation(line, what)));
            }
        }
        return findings;
    }

    private Optional<String> problem(SourceFile source, String target, Optional<String> heading) {
        if (target.contains("://") || target.startsWith("mailto:")) return Optional.empty();
        var file = source.path().resolveSibling(target).normalize();
        if (target.isEmpty()) file = source.path();
        else if (!exists.test(file)) return Optional.of(target + " is not there");
        if (heading.isEmpty() || !file.toString().endsWith(".md")) return Optional.empty();
        return MarkdownAnchors.anchors(text.apply(file)).contains(heading.get())
                ? Optional.empty()
                : Optional.of("%s has no heading #%s".formatted(file, heading.get()));
    }
}
