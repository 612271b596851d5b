package turtlelab.classroom.room.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parses numeric addresses only; makes no connection. */
class RoomAddressTest {
    @ParameterizedTest
    @CsvSource({
        "127.1.7.1, http://127.1.7.1:7380",
        "http://192.168.1.20:81/, http://192.168.1.20:81",
        "10.1.2.3:7380, http://10.1.2.3:7380",
        "172.31.0.9, http://172.31.0.9:7380"
    })
    void thisMachineAndLocalNetworksAreTaken(String typed, String url) {
        var address = RoomAddress.parse(typed);
        assertThat(address.url()).isEqualTo(url);
        assertThat(RoomAddress.parse(address.toString())).isEqualTo(address);
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, not a local network address",
        "172.32.0.1, not a local network address",
        "0.0.0.0, not a local network address",
        "10.1.2.3:70000, up to 65535",
        "10.1.2.3@192.0.2.1, use HOST or HOST:PORT",
        "https://10.1.2.3, use HOST or HOST:PORT"
    })
    void allElseIsRefused(String typed, String why) {
        assertThatThrownBy(() -> RoomAddress.parse(typed)).hasMessageContaining(why);
    }
}
