package turtlelab.classroom.lesson.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.command.RefusedLineException;

/** Compares the tokenizer with the real {@code sh}. */
class ShellTokenizerIT {
    private static final List<String> PIECES = List.of(
            "a", "b", "é", "1", " ", " ", "\t", "'", "'", "\"", "\"", "\\", "\\", "\\\n", "$", "#", "=", "~", "*", "?",
            "[", "]", "{", "}", "!", "`", "(", "/", "%", "|", ";");

    /** The words of a line that is one plain command; empty if it is refused or has an operator. */
    private static Optional<List<String>> split(String line) {
        var tokens = ShellTokenizer.ofTyped(line);
        try {
            var all = Stream.generate(tokens::next)
                    .takeWhile(Optional::isPresent)
                    .map(Optional::get)
                    .toList();
            return all.stream().anyMatch(ShellTokenizer.Token::isOperator)
                    ? Optional.empty()
                    : Optional.of(all.stream().map(ShellTokenizer.Token::text).toList());
        } catch (RefusedLineException _) {
            return Optional.empty();
        }
    }

    @Test
    void aTypedLineGivesTheWordsOfShOrIsRefused(@TempDir Path folder) throws IOException {
        var random = new Random(1);
        var lines = Stream.generate(() -> random.ints(random.nextInt(10), 0, PIECES.size())
                        .mapToObj(PIECES::get)
                        .collect(Collectors.joining()))
                .limit(30_000)
                .filter(it -> split(it).isPresent())
                .toList();
        var script = lines.stream()
                .map(it -> "printf '<%s>' line " + it + "\n\nprintf @\n")
                .collect(Collectors.joining());
        Files.writeString(folder.resolve("a"), script); // the name gives wildcards something to match
        var sh = new ProcessBuilder("sh", "a")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        var printed = new String(sh.getInputStream().readAllBytes(), UTF_8).split("@", -1);

        assertThat(lines).hasSizeGreaterThan(5000);
        for (int i = 0; i < lines.size(); i++) {
            var words = split(lines.get(i)).orElseThrow().stream()
                    .map("<%s>"::formatted)
                    .collect(Collectors.joining());
            assertThat("<line>" + words).as(lines.get(i)).isEqualTo(printed[i]);
        }
    }

    @Test
    void aLessonsLineKeepsWhatAShellWouldInterpret() {
        assertThat(ShellTokenizer.splitLessonLine("put a\\b #1 \"$x\\\" (*)\n'c d'e"))
                .containsExactly("put", "a\\b", "#1", "$x\\", "(*)", "c de");
    }
}
