package turtlelab.labctl.cli;

import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The line wrapping of labctl's help. Lines break only at spaces.
 *
 * <p>Picocli also breaks a line after a dot, which cuts file names and URLs in two, and it has no setting for that. It
 * is therefore given a width at which it wraps nothing, and this class wraps each section that it renders.
 */
final class HelpLayout {

    private static final int UNWRAPPED_WIDTH = 2_000;
    private static final int MIN_WIDTH = 55;

    /** The start of a table row, up to the gap of two or more spaces before its description. */
    private static final Pattern ROW_LABEL = Pattern.compile(".* {2}(?=\\S)");

    private static final Pattern COLOUR = Pattern.compile("\033\\[[0-9;]*m");

    private final int width;

    private final int extraNameWidth;

    HelpLayout(int width) {
        this(width, 0);
    }

    /** A layout for output in which "labctl" is replaced by a name that is this much longer. */
    HelpLayout(int width, int extraNameWidth) {
        this.width = Math.max(MIN_WIDTH, width);
        this.extraNameWidth = extraNameWidth;
    }

    /** Makes the command and all its subcommands use this layout. */
    void applyTo(CommandLine command) {
        command.getCommandSpec().usageMessage().width(UNWRAPPED_WIDTH);
        command.getHelpSectionMap().replaceAll((key, renderer) -> help -> wrapSection(key, renderer.render(help)));
        command.getSubcommands().values().stream().distinct().forEach(this::applyTo);
    }

    private String wrapSection(String key, String text) {
        var lines = text.split("\\R", -1);
        int descriptionColumn = 0;
        for (var line : lines) {
            var label = ROW_LABEL.matcher(withoutColours(line));
            if (label.lookingAt()) {
                descriptionColumn = Math.max(descriptionColumn, label.end());
            }
        }
        for (int i = 0; i < lines.length; i++) {
            var plain = withoutColours(lines[i]);
            if (key.equals(UsageMessageSpec.SECTION_KEY_SYNOPSIS)) {
                // Picocli prints the heading "Usage: " as a section of its own, on the same line.
                int heading = "Usage: ".length();
                lines[i] = wrapLine(lines[i], heading, heading + Math.max(0, plain.indexOf('[')));
            } else if (!plain.startsWith(" ")) {
                lines[i] = wrapLine(lines[i], 0, 0);
            } else if (!key.equals(UsageMessageSpec.SECTION_KEY_FOOTER)) { // an example must stay fit for pasting
                var label = ROW_LABEL.matcher(plain);
                lines[i] = wrapLine(lines[i], 0, label.lookingAt() ? label.end() : descriptionColumn);
            }
        }
        return String.join(System.lineSeparator(), lines);
    }

    /** Wraps a line that begins at the given column. A word that fits on no line is left whole. */
    private String wrapLine(String line, int firstColumn, int indent) {
        var wrapped = new StringBuilder();
        int column = firstColumn;
        for (var spacedWord : line.split("(?<=\\S)(?= )", -1)) {
            var word = spacedWord;
            if (column > indent && column + widthOf(word) > width) {
                wrapped.append(System.lineSeparator()).repeat(' ', indent);
                column = indent;
                word = word.stripLeading();
            }
            wrapped.append(word);
            column += widthOf(word);
        }
        return wrapped.toString();
    }

    private int widthOf(String word) {
        return withoutColours(word).length() + (word.contains("labctl") ? extraNameWidth : 0);
    }

    private static String withoutColours(String text) {
        return COLOUR.matcher(text).replaceAll("");
    }
}
