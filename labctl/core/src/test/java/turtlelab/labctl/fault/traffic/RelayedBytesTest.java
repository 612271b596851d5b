package turtlelab.labctl.fault.traffic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.labctl.fault.relay.ConnectionTap.Side;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** What a gateway client gets from its relay, where that differs from what the node has sent. */
class RelayedBytesTest extends TrafficFixture {
    private static final String MEMBERS =
            "{\"peerURLs\":[\"http://127.0.0.2:2380\"],\"clientURLs\":[\"http://127.0.0.2:2379\"]}";
    private static final String CHUNKED = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";

    private void request(String line, String body) {
        var text = "%s HTTP/1.1\r\nContent-Length: %d\r\n\r\n%s".formatted(line, body.length(), body);
        send(Side.CLIENT, text.getBytes(ISO_8859_1));
    }

    private boolean respond(String text) {
        return send(Side.NODE, text.getBytes(ISO_8859_1));
    }

    private static String whole(String body) {
        return "HTTP/1.1 200 OK\r\ncontent-length: %d\r\n\r\n%s".formatted(body.length(), body);
    }

    private static String chunk(String text) {
        return "%x\r\n%s\r\n".formatted(text.length(), text);
    }

    private boolean call(String method, String request, String response) {
        request("POST /v3/kv/" + method, request);
        return respond(whole(response));
    }

    @BeforeEach
    void giveTheClientAnEndpoint() {
        recorder.setEndpoints("app", Map.of("http://127.0.0.2:2379", "http://127.0.0.2:24001"));
    }

    @ParameterizedTest
    @CsvSource({"POST /v3/cluster/member/list, 1", "POST /v3beta/cluster/member/list, 999", "GET /v2/machines, 7"})
    void aMemberListNamesTheClientsOwnEndpoints(String line, int size) {
        pieceSize = size;
        for (var response : List.of(whole(MEMBERS), CHUNKED + chunk(MEMBERS) + "0\r\n\r\n")) {
            request(line, "");
            respond(response);
        }

        assertThat(received.toString())
                .isEqualTo(whole(MEMBERS.replace(":2379", ":24001")).repeat(2));
    }

    @Test
    void otherResponsesPassUnchanged() {
        var refusal = whole(MEMBERS).replace("200 OK", "503 Unavailable");
        var endless = "HTTP/1.0 200 OK\r\n\r\n" + MEMBERS;
        request("GET /v2/keys/members", "");
        respond(whole(MEMBERS));
        request("GET /v2/members", "");
        respond(refusal);
        request("GET /v2/members", "");
        respond(endless);

        assertThat(received.toString()).isEqualTo(whole(MEMBERS) + refusal + endless);
    }

    @Test
    void aWatchIsConfirmedButItsEventsAreWithheldEvenInTheSameRead() {
        recorder.setFaults("app", new ClientFaults(0, 0, "", true));
        pieceSize = 9999;
        var events = chunk("{\"result\":{\"events\":[{\"kv\":{\"key\":\"aw==\",\"mod_revision\":\"3\"}}]}}\n");
        request("POST /v3/watch", "{\"create_request\":{\"key\":\"aw==\"}}");
        var confirmation = CHUNKED + chunk("{\"result\":{\"created\":true}}\n");

        respond(confirmation + events);
        respond(events);

        // A client that reads lines or chunks needs the confirmation's line ends.
        assertThat(received.toString()).isEqualTo(confirmation);
        assertThat(events()).map(TrafficEvent::kind).containsExactly(Kind.WATCH_CREATED);
    }

    @Test
    void onlyAnEffectiveWriteToTheNamedKeysLosesItsResponse() {
        recorder.setFaults("app", new ClientFaults(0, 1, "k", false));

        assertThat(call("put", "{\"key\":\"aA==\"}", "{}")).isTrue();
        assertThat(call("deleterange", "{\"key\":\"aw==\"}", "{}")).isTrue();
        assertThat(call("deleterange", "{\"key\":\"aw==\"}", "{\"deleted\":\"1\"}"))
                .isFalse();
    }

    @Test
    void aPageOfAListingCoversOnlyItsOwnKeysAndASecondReadIsAPoll() {
        var all = "{\"key\":\"YQ==\",\"range_end\":\"eg==\"}";
        call("range", all, "{\"kvs\":[{\"key\":\"aA==\"}],\"more\":true}");
        call("range", all, "{}");
        assertThat(recorder.stateOf("app").polls()).isEmpty();
        call("range", all.replace("}", ",\"count_only\":true}"), "{}");

        assertThat(events())
                .map(it -> it.covers("h") + " " + it.covers("k") + " " + it.flags())
                .containsExactly("true false []", "true true []", "true true [COUNT_ONLY]");
        assertThat(recorder.stateOf("app").polls())
                .containsExactly(new ClientState.Poll("turtle1", new KeyRange("a", "z"), false));
    }
}
