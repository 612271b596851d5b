package turtlelab.etcdctl.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import turtlelab.common.text.GoText;

class GoTextTest {

    @Test
    void bytesThatAreNoTextAreEscapedOneByOne() {
        assertThat(GoText.quoted(new byte[] {1, -1, 'x'})).isEqualTo("\"\\x01\\xffx\"");
        assertThat(GoText.quoted("ü\"\\\n")).isEqualTo("\"ü\\\"\\\\\\n\"");
        assertThat(GoText.quoted(new byte[] {(byte) 0xc3})).isEqualTo("\"\\xc3\"");
    }

    @Test
    void quotingAndUnquotingAreEachOthersInverse() {
        for (var text : new String[] {"", "a b", "q\"q", "back\\slash", "line\nline\t", "\u0001ü"}) {
            var quoted = GoText.quoted(text);
            assertThat(GoText.unquoted(quoted.substring(1, quoted.length() - 1)))
                    .isEqualTo(text);
        }
    }

    @Test
    void jsonEscapesWhatHtmlMightRead() {
        assertThat(GoText.json("<&>\u2028")).isEqualTo("\"\\u003c\\u0026\\u003e\\u2028\"");
    }

    @Test
    void sizesAreRoundedAsInGo() {
        assertThat(ByteSize.text(20_480)).isEqualTo("20 kB");
        assertThat(ByteSize.text(1_234_567)).isEqualTo("1.2 MB");
        assertThat(ByteSize.text(9)).isEqualTo("9 B");
        assertThat(ByteSize.text(999)).isEqualTo("999 B");
    }

    @Test
    void escapedBytesAreDecodedTogetherOrRefused() {
        assertThat(GoText.unquoted("\\xc3\\xa9\\303\\251\\u00e9")).isEqualTo("ééé");
        assertThatThrownBy(() -> GoText.unquoted("\\xff")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void numbersHaveGosSpellings() {
        assertThat(Stream.of("0", "-7", "10_000", "0x1_0", "0B11", "0o17", "017")
                        .map(it -> GoText.parseInt(it).orElseThrow()))
                .containsExactly(0L, -7L, 10_000L, 16L, 3L, 15L, 15L);
        assertThat(List.of("", "0x", "_1", "1_", "1__0", "09", "1f", "#7", "9".repeat(19)))
                .allMatch(it -> GoText.parseInt(it).isEmpty());
    }
}
