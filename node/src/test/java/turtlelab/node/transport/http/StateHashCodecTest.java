package turtlelab.node.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.corruption.RevisionSpan;
import turtlelab.node.state.corruption.StateHashes;

class StateHashCodecTest {
    private static final MemberId MEMBER = MemberId.ofHex("8e9e05c52164694d");

    @Test
    void aRequestIsParsed() {
        var stretches = List.of(new RevisionSpan(0, 5), new RevisionSpan(1L << 50, 1L << 40));
        var request = new StateHashes.Request(77, stretches);
        assertThat(StateHashCodec.request(StateHashCodec.write(request))).contains(request);
    }

    @Test
    void aResponseIsParsedOnlyFromTheExpectedMember() {
        var versions = List.of(new RevisionSpan.Hash(-5, 1L << 50, -1), new RevisionSpan.Hash(5, 0, 9));
        var stateHashes = new StateHashes(Integer.MIN_VALUE, versions);
        var text = StateHashCodec.write(MEMBER, stateHashes) + "\n";
        assertThat(StateHashCodec.read(MEMBER, text)).contains(stateHashes);
        assertThat(StateHashCodec.read(new MemberId(5), text)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "index=1",
                "index=-1&of=0:1",
                "index=1&of=0",
                "index=1&of=0:1,0:1,0:1,0:1,0:1",
                "index=1&of=9999999999999999999999:1"
            })
    void aMalformedRequestIsRejected(String query) {
        assertThat(StateHashCodec.request(query)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "404 page not found", "8e9e05c52164694d", "8e9e05c52164694d 1 2"})
    void aMalformedResponseIsRejected(String text) {
        assertThat(StateHashCodec.read(MEMBER, text)).isEmpty();
    }
}
