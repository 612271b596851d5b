package turtlelab.labctl.cli.lesson;

import static turtlelab.classroom.lesson.LessonMarkdown.children;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.node.BlockQuote;
import org.commonmark.node.Code;
import org.commonmark.node.Delimited;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.ListBlock;
import org.commonmark.node.ListItem;
import org.commonmark.node.Node;
import org.commonmark.node.OrderedList;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;
import org.commonmark.node.ThematicBreak;
import turtlelab.classroom.lesson.LessonMarkdown;
import turtlelab.common.text.Printable;
import turtlelab.common.text.WordWrap;

/** A formatter that wraps lesson Markdown for a terminal, but never inside a command. */
record MarkdownWrapper(int width) {
    private static final String CODE_INDENT = "    ";

    /** The wrapped lines; a list item that is one command gets its own line, ready to copy. */
    List<String> of(String text) {
        return wrapped("", text);
    }

    /** Wraps the text after the prefix, with a hanging indent. */
    List<String> wrapped(String prefix, String text) {
        return blocks(prefix, LessonMarkdown.parse(text));
    }

    private List<String> blocks(String prefix, Node parent) {
        var inner = new MarkdownWrapper(width - prefix.length());
        var lines = new ArrayList<String>();
        for (var block : children(parent)) {
            if (!lines.isEmpty() && !(parent instanceof ListItem)) {
                lines.add("");
            }
            for (var line : inner.block(block)) {
                var indent = lines.isEmpty() ? prefix : " ".repeat(prefix.length());
                lines.add((indent + line).stripTrailing());
            }
        }
        return lines.isEmpty() ? List.of(prefix) : lines;
    }

    private List<String> block(Node block) {
        return switch (block) {
            case FencedCodeBlock code -> listing(code.getLiteral());
            case IndentedCodeBlock code -> listing(code.getLiteral());
            case ListBlock list -> items(list);
            case TableBlock table -> table(table);
            case BlockQuote quote -> blocks("> ", quote);
            case ThematicBreak _ -> List.of("---");
            default -> WordWrap.lines("", WordWrap.words(spans(block)), width);
        };
    }

    private static List<String> listing(String code) {
        return code.lines().map(it -> CODE_INDENT + it).toList();
    }

    private List<String> items(ListBlock list) {
        var lines = new ArrayList<String>();
        int number = list instanceof OrderedList ordered ? ordered.getMarkerStartNumber() : 0;
        for (var item : children(list)) {
            var marker = list instanceof OrderedList ? "  %d. ".formatted(number++) : "  * ";
            lines.addAll(
                    LessonMarkdown.command(item).map(MarkdownWrapper::listing).orElseGet(() -> blocks(marker, item)));
        }
        return lines;
    }

    private static List<String> table(TableBlock table) {
        var rows = children(table).stream()
                .flatMap(section -> children(section).stream())
                .map(row -> children(row).stream().map(MarkdownWrapper::spans).toList())
                .toList();
        var format = new StringBuilder();
        for (int i = 0; i < rows.getFirst().size(); i++) {
            int column = i;
            int widest = rows.stream().mapToInt(it -> it.get(column).length()).reduce(1, Math::max);
            format.append("  %-").append(widest).append('s');
        }
        return rows.stream()
                .map(row -> format.toString().formatted(row.toArray()))
                .toList();
    }

    /** Sanitizes after parsing, because an HTML entity can stand for a control character. */
    private static String spans(Node parent) {
        var text = children(parent).stream().map(MarkdownWrapper::span);
        return Printable.line(text.collect(Collectors.joining()), " ");
    }

    private static String span(Node span) {
        return switch (span) {
            case Text text -> text.getLiteral();
            case HtmlInline html -> html.getLiteral();
            case Code code -> "`" + code.getLiteral() + "`";
            case SoftLineBreak _, HardLineBreak _ -> " ";
            case Link link -> "%s (%s)".formatted(spans(link), link.getDestination());
            case Delimited it
            when !it.getOpeningDelimiter().equals("**") ->
                it.getOpeningDelimiter() + spans(span) + it.getClosingDelimiter();
            default -> spans(span);
        };
    }
}
