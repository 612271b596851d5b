package turtlelab.common.yaml;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/** A translator of YAML parser errors into messages for the file's author. */
final class YamlSyntaxErrors {

    private static final Pattern TAB = Pattern.compile(" *\t.*");
    private static final Pattern MISSING_SPACE = Pattern.compile("\\s*(?:- +)?[A-Za-z][\\w-]*:[^\\s/].*");
    private static final Pattern INVISIBLE = Pattern.compile(".*[\\p{Cc}\\p{Cs}\\p{Cn}&&[^\t]].*");
    private static final int MAX_EXCERPT = 60;

    private YamlSyntaxErrors() {}

    /** The likely cause of a parser error in these lines. */
    static YamlLineException explain(YAMLException e, List<String> lines) {
        return e instanceof MarkedYAMLException marked
                ? explain(marked, lines)
                : new YamlLineException(
                        1 + first(INVISIBLE, 0, lines.size(), lines),
                        "an invisible character is in this line: type the line again");
    }

    private static YamlLineException explain(MarkedYAMLException e, List<String> lines) {
        int line = Math.min(line(e.getProblemMark()), lines.size() - 1);
        int begin = e.getContextMark() == null ? line : line(e.getContextMark());
        var context = String.valueOf(e.getContext());
        if (context.contains("quoted")) {
            return new YamlLineException(begin + 1, quoted(String.valueOf(e.getProblem())));
        }
        if (context.endsWith("flow sequence") || context.endsWith("flow mapping")) {
            return new YamlLineException(begin + 1, "a bracket that opens here is not closed, or a comma is missing");
        }
        int tab = first(TAB, line - 1, line + 1, lines);
        if (tab >= 0) {
            return new YamlLineException(tab + 1, "this line is indented with a tab: YAML requires spaces");
        }
        int missingSpace = first(MISSING_SPACE, line - 1, line + 1, lines);
        return missingSpace >= 0
                ? new YamlLineException(missingSpace + 1, "a space is missing after the colon")
                : new YamlLineException(line + 1, misplaced(lines.get(line)));
    }

    private static int line(@Nullable Mark mark) {
        return mark == null ? 0 : mark.getLine();
    }

    private static String quoted(String problem) {
        return problem.contains("escape") || problem.contains("hexadecimal")
                ? "a backslash in double quotation marks: put the value in single ones"
                : "a quotation mark that opens here is not closed";
    }

    private static String misplaced(String text) {
        var line = text.strip();
        return "'%s' does not fit the lines above: check indentation, colons and dashes"
                .formatted(line.length() > MAX_EXCERPT ? line.substring(0, MAX_EXCERPT) + "…" : line);
    }

    /** The 0-based index of the first matching line, or -1. */
    private static int first(Pattern pattern, int from, int to, List<String> lines) {
        return IntStream.range(Math.max(0, from), Math.min(to, lines.size()))
                .filter(i -> pattern.matcher(lines.get(i)).matches())
                .findFirst()
                .orElse(-1);
    }
}
