package turtlelab.classroom.room.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WireTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "{\"raised\":true}",
                "{\"raised\":true,\"text\":null}",
                "{\"raised\":{},\"text\":\"\"}"
            })
    void whatIsNoWholeMessageIsRefused(String json) {
        assertThatThrownBy(() -> Wire.read(json, Message.Help.class))
                .hasMessageContaining("malformed room message");
    }

    @Test
    void aFieldOfALaterVersionIsIgnored() {
        assertThat(Wire.read("{\"after\":3,\"later\":1}", Message.Listen.class).after())
                .isEqualTo(3);
    }

    @Test
    void limitsCountCharactersAndNameTheCure() {
        var json = "{\"raised\":true,\"text\":\"%s\"}";
        assertThat(Wire.read(json.formatted("🐢".repeat(200)), Message.Help.class).raised())
                .isTrue();
        assertThatThrownBy(() -> Wire.read(json.formatted("x".repeat(201)), Message.Help.class))
                .hasMessage("the question has 201 characters: shorten it to 200");
    }
}
