package turtlelab.classroom.room.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.classroom.room.participant.RoomMembership;

class RoomJsonTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "{\"text\":\"\"}",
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
        assertThat(RoomJson.read("{\"after\":3,\"later\":1}", SeatMessage.Listen.class)
                        .after())
                .isEqualTo(3);
    }

    @Test
    void limitsCountCharactersAndNameTheFix() {
        var json = "{\"raised\":true,\"text\":\"%s\"}";
        assertThat(RoomJson.read(json.formatted("🐢".repeat(200)), SeatMessage.Help.class)
                        .raised())
                .isTrue();
        assertThatThrownBy(() -> RoomJson.read(json.formatted("x".repeat(201)), SeatMessage.Help.class))
                .hasMessage("the question has 201 characters: shorten it to 200");
    }

    @Test
    void anOlderParticipantJoinsWithoutALabSeat() {
        assertThat(RoomJson.read("{\"code\":\"A\",\"name\":\"\"}", SeatMessage.Join.class))
                .isEqualTo(new SeatMessage.Join("A", "", 0));
    }

    @Test
    void aSeatTakenWithAnOlderVersionSharesNoDetails() {
        var json = """
                {"address":"127.0.0.1","ticket":{"seat":1,"token":"t"},"name":"",
                 "mayReset":false,"joined":1}
                """;
        var plain = SeatMessage.At.nothing("1");
        var detailed = plain.with(new SeatDetails(8, "No leader.", 1, List.of(), List.of()));

        assertThat(RoomJson.read(json, RoomMembership.class).shared(detailed)).isEqualTo(plain);
    }

    @Test
    void aNoticeOfAnOlderRoomIsNoOffer() {
        assertThat(RoomJson.read("{\"number\":1,\"kind\":\"SAY\",\"text\":\"a\"}", TrainerNotice.class))
                .isEqualTo(new TrainerNotice(1, TrainerNotice.Kind.SAY, "a"));
    }
}
