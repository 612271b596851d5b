package turtlelab.classroom.room.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoomJsonTest {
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
    void aMalformedMessageIsRejected(String json) {
        assertThatThrownBy(() -> RoomJson.read(json, SeatMessage.Help.class))
                .hasMessageContaining("malformed room message");
    }

    @Test
    void aFieldOfALaterVersionIsIgnored() {
        assertThat(RoomJson.read("{\"after\":3,\"later\":1}", SeatMessage.Listen.class).after())
                .isEqualTo(3);
    }

    @Test
    void limitsCountCharactersAndNameTheFix() {
        var json = "{\"raised\":true,\"text\":\"%s\"}";
        assertThat(RoomJson.read(json.formatted("🐢".repeat(200)), SeatMessage.Help.class).raised())
                .isTrue();
        assertThatThrownBy(
                        () ->
                                RoomJson.read(
                                        json.formatted("x".repeat(201)), SeatMessage.Help.class))
                .hasMessage("the question has 201 characters: shorten it to 200");
    }
}
