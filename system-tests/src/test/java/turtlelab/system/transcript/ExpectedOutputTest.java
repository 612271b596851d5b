package turtlelab.system.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpectedOutputTest {

    @Test
    void literalTextMustMatchExactly() {
        assertThat(matches("uno\n", "uno")).isTrue();
        assertThat(matches("uno\ndos\n", "uno")).isFalse();
        assertThat(matches("uno\n", "uno\ndos")).isFalse();
        assertThat(matches("a.c [4]\n", "a.c [4]")).isTrue();
        assertThat(matches("abc 4\n", "a.c [4]")).isFalse();
    }

    @Test
    void anEllipsisIsTheRestOfALineOrAnyLines() {
        assertThat(matches("1\n2\n3\n", "…\n3")).isTrue();
        assertThat(matches("3\n", "…\n3")).isTrue();
        assertThat(matches("1\n23\n", "…\n3")).isFalse();
        assertThat(matches("1\n2\n\n3\n", "1\n…")).isTrue();
        assertThat(matches("1\n2\n3\n", "1\n…\n3")).isTrue();
        assertThat(matches("took a while\nend\n", "took …\nend")).isTrue();
        assertThat(matches("took\na while\n", "took …")).isFalse();
        assertThat(matches("A=\"/home/a/.lab\"\n", "A=\"…/.lab\"")).isTrue();
        assertThat(matches("x\n".repeat(100_000) + "end\n", "…\nend")).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "member 23284278a2d8a0e6 is healthy | member c4a03f30001902d is healthy",
                "\"ID\":14841639068965178418 | \"ID\":9372538179322589801",
                "a leader after 3.8 s, at once | a leader after 12 s, at once",
                "took 1m30.5s | took 812.25µs",
                "at 2026-12-21T11:14:56.123Z: ok | at 2027-01-02 01:02:03: ok",
                "healthy  1767  258 MB | healthy  176711  1.2 GB",
                "turtled (pid 12) has it | turtled (pid 41234) has it",
            })
    void whatDiffersFromRunToRunIsNotCompared(String shown, String output) {
        assertThat(matches(output + "\n", shown)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "5 members | 4 members",
                "http://127.0.0.2:2379 | http://127.0.0.3:2379",
                "revision 12 | revision 13",
                "turtle1 leads | turtle2 leads",
            })
    void everythingElseIsCompared(String shown, String output) {
        assertThat(matches(output + "\n", shown)).isFalse();
    }

    @Test
    void jobControlMessagesAreIgnored() {
        assertThat(matches("", "[1] 4711")).isTrue();
        assertThat(matches("bash: line 9: 4711 Killed   sleep 9\nuno\n", "uno")).isTrue();
        assertThat(matches("uno\n", "[1]+  Done   sleep 9\nuno")).isTrue();
    }

    @Test
    void aMeasuredNoteIsComparedOnlyIfThePageShowsOne() {
        var note = "turtle2: its disk has been slow: since its start, its WAL fsyncs took long\n";
        var shown = "uno\n  turtle2: its disk has been slow: …";
        assertThat(matches("uno\nnote     " + note + "dos\n", "uno\ndos")).isTrue();
        assertThat(matches("uno\n  " + note, "uno")).isTrue();
        assertThat(matches("uno\n  " + note, shown)).isTrue();
        assertThat(matches("uno\n", shown)).isFalse();
        assertThat(matches("uno\nnote     turtle2: a learner\n", "uno")).isFalse();
    }

    private static boolean matches(String text, String shown) {
        return new ExpectedOutput(shown.lines().toList()).matches(text);
    }
}
