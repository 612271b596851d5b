package turtlelab.classroom.lesson;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.BlockQuote;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.ListBlock;
import org.commonmark.node.ListItem;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.ThematicBreak;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;

/** The parser of lesson texts: CommonMark with tables and without HTML blocks. */
public final class LessonMarkdown {
    private static final Set<String> SHELL_LABELS = Set.of("", "sh", "console");
    private static final String PROMPT = "$ ";
    private static final Parser PARSER = Parser.builder()
            .extensions(List.of(TablesExtension.create()))
            .enabledBlockTypes(new LinkedHashSet<>(List.of(
                    BlockQuote.class,
                    Heading.class,
                    FencedCodeBlock.class,
                    ThematicBreak.class,
                    ListBlock.class,
                    IndentedCodeBlock.class)))
            .includeSourceSpans(IncludeSourceSpans.BLOCKS)
            .build();

    /** A line of a fence, with the lines that a backslash continues it on. */
    record FenceLine(String text, Optional<String> command) {}

    private LessonMarkdown() {}

    public static Node parse(String markdown) {
        return PARSER.parse(markdown);
    }

    /**
     * Returns the commands in order: list items that are exactly one code span, and the lines of
     * {@code sh}, {@code console} and unlabelled fences, except comments. In a fence with {@code $}
     * prompts, lines without one are output.
     */
    public static List<String> commands(String markdown) {
        return commands(parse(markdown)).toList();
    }

    private static Stream<String> commands(Node node) {
        if (node instanceof FencedCodeBlock fence) {
            return lines(fence).stream().flatMap(it -> it.command().stream());
        }
        return Stream.concat(command(node).stream(), children(node).stream().flatMap(LessonMarkdown::commands));
    }

    /** Returns the addresses of the images, which neither the page nor a terminal shows. */
    public static List<String> images(String markdown) {
        return images(parse(markdown)).toList();
    }

    private static Stream<String> images(Node node) {
        return node instanceof Image image
                ? Stream.of(image.getDestination())
                : children(node).stream().flatMap(LessonMarkdown::images);
    }

    /** Returns the command of a list item that is exactly one code span. */
    public static Optional<String> command(Node node) {
        return node instanceof ListItem
                        && node.getFirstChild() instanceof Paragraph paragraph
                        && paragraph.getNext() == null
                        && paragraph.getFirstChild() instanceof Code code
                        && code.getNext() == null
                ? Optional.of(code.getLiteral())
                : Optional.empty();
    }

    static List<FenceLine> lines(FencedCodeBlock fence) {
        var lines = List.of(fence.getLiteral().stripTrailing().split("(?<!\\\\)\n", -1));
        var prompt = lines.stream().anyMatch(it -> it.startsWith(PROMPT)) ? PROMPT : "";
        boolean isShell = SHELL_LABELS.contains(fence.getInfo());
        return lines.stream()
                .map(it -> new FenceLine(it, isShell ? afterPrompt(it, prompt) : Optional.empty()))
                .toList();
    }

    private static Optional<String> afterPrompt(String line, String prompt) {
        return Optional.of(line)
                .filter(it -> it.startsWith(prompt))
                .map(it ->
                        it.substring(prompt.length()).replaceAll("\\\\\n *", "").strip())
                .filter(it -> !it.isEmpty() && !it.startsWith("#"));
    }

    /** Returns the indexes, from 0, of the lines that start a heading outside any other block. */
    public static Set<Integer> headingLines(String markdown) {
        return children(parse(markdown)).stream()
                .filter(Heading.class::isInstance)
                .map(it -> it.getSourceSpans().getFirst().getLineIndex())
                .collect(Collectors.toSet());
    }

    /** Splits a text into its first block and, if there is more, the rest. */
    public static List<String> splitAfterFirstBlock(String markdown) {
        var blocks = children(parse(markdown));
        if (blocks.size() < 2) {
            return List.of(markdown);
        }
        int second = blocks.get(1).getSourceSpans().getFirst().getInputIndex();
        return List.of(markdown.substring(0, second), markdown.substring(second));
    }

    public static List<Node> children(Node parent) {
        var children = new ArrayList<Node>();
        for (var child = parent.getFirstChild(); child != null; child = child.getNext()) {
            children.add(child);
        }
        return children;
    }
}
