package turtlelab.system.etcdctl;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The output of an etcdctl for each command line, in the golden file's format.
 *
 * @param blocks each has a command line after {@code $} and its result after bars
 */
record RecordedOutputs(List<String> blocks) {

    private static final Pattern BLOCK = Pattern.compile("(?m)^(?=\\$ )");
    private static final Pattern INVISIBLE = Pattern.compile("[\\\\\\x00-\\x09\\x0b-\\x1f\\x7f]|(?m) $");

    static RecordedOutputs read(Path file) throws IOException {
        return new RecordedOutputs(List.of(BLOCK.split(Files.readString(file), -1)));
    }

    static String block(EtcdctlCase line, String shown) {
        var block = new StringBuilder("$ " + line.api());
        line.args().forEach(word -> block.append(' ').append(word));
        shown.lines().forEach(it -> block.append(it.isEmpty() ? "\n|" : "\n| ").append(it));
        return INVISIBLE
                .matcher(block + "\n")
                .replaceAll(it -> escaped(it.group().charAt(0)));
    }

    /** Escapes a character that an editor would hide or drop. */
    private static String escaped(char character) {
        return Matcher.quoteReplacement("\\x%02x".formatted((int) character));
    }

    void write(Path file) throws IOException {
        Files.writeString(file, String.join("", blocks));
    }

    /** One line per difference, so that a truncated report still names the command. */
    List<String> differencesFrom(RecordedOutputs expected) {
        if (blocks.size() != expected.blocks.size()) {
            return List.of(blocks.size() + " answers instead of " + expected.blocks.size());
        }
        var differences = new ArrayList<String>();
        for (int i = 0; i < blocks.size(); i++) {
            if (!blocks.get(i).equals(expected.blocks.get(i))) {
                differences.add(inOneLine(i) + " instead of " + expected.inOneLine(i));
            }
        }
        return differences;
    }

    private String inOneLine(int block) {
        return "«" + blocks.get(block).strip().replace("\n", "⏎") + "»";
    }
}
