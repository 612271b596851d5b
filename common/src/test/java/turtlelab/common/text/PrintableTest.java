package turtlelab.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.Json;

class PrintableTest {
    @ParameterizedTest
    @ValueSource(ints = {0x1b, 0x0a, 0x9b, 0x202e, 0x2028, 0xd800})
    void aControlCharacterBecomesAQuestionMark(int point) {
        assertThat(Printable.line("a" + Character.toString(point) + "b")).isEqualTo("a?b");
    }

    @Test
    void lettersOfAnyScriptAndJoinedEmojiStay() {
        var text = "Schildkröte 亀 🐢" + Character.toString(0x200d) + "🐢";
        assertThat(Printable.line(text)).isEqualTo(text);
    }

    @Test
    void indentedJsonKeepsItsLinesAndEscapesControlsInStrings() {
        var json = Json.read("{\"a\":\"\\u009b\\u202e\\n\"}");

        assertThat(Json.pretty(json)).isEqualTo("{\n  \"a\" : \"\\u009b\\u202e\\n\"\n}");
    }
}
