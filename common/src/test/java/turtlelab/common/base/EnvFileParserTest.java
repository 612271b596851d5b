package turtlelab.common.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.EnvFileParser.Assignment;

class EnvFileParserTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KEY=\"a b\"",
                "KEY='a b'",
                "KEY= a b ",
                "KEY=a b # a comment",
                "KEY=a\\ b",
                "KEY=a \\\nb",
                "KEY=a \\\r\nb\r\n",
                "KEY=\"a \\\nb\"",
                "KEY='a'\" \"b",
                "export KEY=\"a b\"",
                "KEY = \"a b\"",
                "\tKEY\t=\t\"a b\"\t",
                "KEY=“a b”",
                "KEY = „a b“ # said “so”",
                "KEY=‘a b’",
                "KEY\u00A0=\u00A0“a b”\u00A0",
                "KEY=\"a b\"   # a comment",
            })
    void assignmentVariantsAreParsed(String line) throws EnvFileParser.SyntaxException {
        assertThat(parse(known(line))).containsExactly(new Assignment("KEY", "a b", 1));
    }

    @Test
    void nonAssignmentsAreIgnored() throws EnvFileParser.SyntaxException {
        var text = "# a\n\n  # b\n\u00A0\nKEY=\nB= # nothing\nC=\"say \\\"hi\\\"\"\n";
        assertThat(parse(known(text)))
                .containsExactly(
                        new Assignment("KEY", "", 5), new Assignment("B", "", 6), new Assignment("C", "say \"hi\"", 7));
    }

    @Test
    void anApostropheWithinAValueStays() throws EnvFileParser.SyntaxException {
        assertThat(parse(known("DIR=/home/o’brien"))).containsExactly(new Assignment("DIR", "/home/o’brien", 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"KEY=\"a", "KEY='a\nB=c", "KEY=“a"})
    void malformedInputIsRejectedWithItsLine(String line) {
        assertThatThrownBy(() -> parse(known("A=b\n" + line)))
                .isInstanceOfSatisfying(
                        EnvFileParser.SyntaxException.class,
                        e -> assertThat(e.line()).isEqualTo(2))
                .hasMessage("not of the form KEY=\"value\"");
    }

    @Test
    void anUnknownEncodingIsAllowedOnlyInComments() throws EnvFileParser.SyntaxException {
        assertThat(parse(new DecodedText("# Zoë\nA=“b” # für Zoë", false)))
                .containsExactly(new Assignment("A", "b", 2));
        assertThatThrownBy(() -> parse(new DecodedText("A=Zoë", false))).hasMessageContaining("save the file as UTF-8");
    }

    @Test
    void aLongValueIsReadToo() throws EnvFileParser.SyntaxException {
        var value = "a".repeat(200_000);
        assertThat(parse(known("A=\"" + value + "\""))).containsExactly(new Assignment("A", value, 1));
    }

    private static DecodedText known(String text) {
        return new DecodedText(text, true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[member]", "; A=\"c", "KEY", "=x", "KEY: a", "a-b='c'"})
    void linesThatSystemdIgnoresAreIgnored(String line) throws EnvFileParser.SyntaxException {
        assertThat(parse(known(line + "\nA=b"))).containsExactly(new Assignment("A", "b", 2));
    }

    @Test
    void quotesAndBackslashesFollowSystemd() throws EnvFileParser.SyntaxException {
        var text = "A='x\\\n#y'\nB=\"\\n\\$\n\"\nC=it's \"so\"\nD=#a#b\nE=\\\\\\ \nF=a\\";
        assertThat(parse(known(text)))
                .containsExactly(
                        new Assignment("A", "x\\\n#y", 1),
                        new Assignment("B", "\\n$\n", 3),
                        new Assignment("C", "it's \"so\"", 5),
                        new Assignment("D", "#a#b", 6),
                        new Assignment("E", "\\ ", 7),
                        new Assignment("F", "a", 8));
    }

    private static List<Assignment> parse(DecodedText text) throws EnvFileParser.SyntaxException {
        return EnvFileParser.parse(text, _ -> {});
    }
}
