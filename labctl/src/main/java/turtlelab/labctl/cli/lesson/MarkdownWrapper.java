package turtlelab.labctl.cli.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import turtlelab.common.text.WordWrap;

/** A formatter that wraps lesson Markdown for a terminal, but never inside a command. */
record MarkdownWrapper(int width) {

    private static final Pattern ITEM = Pattern.compile("(?s)([*-]|[0-9]+\\.) (.*)");
    private static final Pattern COMMAND = Pattern.compile("`([^`]*)`");

    /** The wrapped lines; a list item that is one command gets its own line, ready to copy. */
    List<String> of(String text) {
        var lines = new ArrayList<String>();
        for (var paragraph : text.strip().split("\n\\s*\n", -1)) {
            if (!lines.isEmpty()) {
                lines.add("");
            }
            for (var block : paragraph.split("\n(?=([*-]|[0-9]+\\.) )", -1)) {
                lines.addAll(block(block));
            }
        }
        return lines;
    }

    private List<String> block(String block) {
        var item = ITEM.matcher(block);
        if (!item.matches()) {
            return wrapped("", block);
        }
        var command = COMMAND.matcher(item.group(2).strip());
        return command.matches()
                ? List.of("    " + command.group(1))
                : wrapped("  " + item.group(1) + " ", item.group(2));
    }

    /** Wraps the text after the prefix, with a hanging indent. */
    List<String> wrapped(String prefix, String text) {
        var words =
                WordWrap.words(text.replace('\n', ' ')).stream()
                        .map(it -> it.contains("`") ? it : it.replace("**", ""));
        return WordWrap.lines(prefix, words.toList(), width);
    }
}
