package turtlelab.labctl.fault.traffic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.Json;
import turtlelab.common.labcontrol.ControlConnection;
import turtlelab.labctl.fault.relay.ConnectionTap.Side;
import turtlelab.labctl.fault.relay.RelayLink;

class HttpTrafficTest extends TrafficFixture {

    private void request(String line, String body) {
        send(
                Side.CLIENT,
                "%s HTTP/1.1\r\nAuthorization: SECRET\r\nContent-Length: %d\r\n\r\n%s"
                        .formatted(line, body.length(), body.replace('\'', '"'))
                        .getBytes(UTF_8));
    }

    private boolean respond(int status, String body) {
        return send(
                Side.NODE,
                "HTTP/1.1 %d X\r\nContent-Length: %d\r\n\r\n%s"
                        .formatted(status, body.length(), body.replace('\'', '"'))
                        .getBytes(UTF_8));
    }

    private boolean call(String path, String body, String response) {
        request("POST /v3/" + path, body);
        return respond(200, response);
    }

    @Test
    void gatewayCallsAreRecordedWithTheirResults() throws Exception {
        call("lease/grant", "{'TTL':5}", "{'ID':'255','TTL':'5'}");
        call("kv/put", "{'key':'aw==','value':'" + "eHh4".repeat(99) + "','x':'\\'}'}", "{'header':{'revision':'7'}}");
        call("kv/range", "{'key':'aw','rangeEnd':'bA','serializable':true}", "{'header':{'revision':7},'count':'2'}");
        assertThat(recorder.stateOf("app").leases()).containsExactly(new TrafficEvent.Lease(255, 5));
        call("lease/keepalive", "{'ID':255}", "{'result':{'ID':'255'}}");

        assertThat(lines())
                .containsExactly(
                        "LEASE_GRANTED grant a lease of 5 s: lease 00000000000000ff",
                        "WRITE put k = \"" + "x".repeat(29) + "...\": applied at revision 7",
                        "SERIALIZABLE_READ get k* (serializable): 2 keys at revision 7",
                        "LEASE_NOT_FOUND keep alive lease 00000000000000ff: the lease is gone");
        assertThat(recorder.stateOf("app").leases()).isEmpty();
    }

    @Test
    void passwordsAndTokensAreNeverRecorded() throws Exception {
        call("auth/authenticate", "{'name':'ada','password':'SECRET'}", "{'token':'SECRET'}");
        call("auth/user/add?token=SECRET", "{'name':'bob','password':'SECRET'}", "{}");
        request("POST /v3/auth/authenticate", "{'password':SECRET}");
        respond(400, "{'message':'cannot parse SECRET'}");
        request("PUT /v2/auth/users/bob", "{'password':'SECRET'}");
        respond(400, "{'message':'SECRET'}");

        assertThat(lines()).hasSize(5).contains("LOGIN log in as ada: OK");
        assertThat(Json.write(List.of(recorder.readAfter(0), recorder.stateOf("app"))))
                .doesNotContain("SECRET");
    }

    @Test
    void onlyTheResponseToTheNextAppliedWriteIsLost() throws Exception {
        recorder.setFaults("app", new ClientFaults(0, 1, "", false));
        var txn = "{'compare':[{'key':'aw==','target':'MOD'}],'success':[{'request_put':{'key':'aw=='}}]}";
        var applied = "{'succeeded':true,'responses':[{'response_put':{}}]}";

        assertThat(call("kv/txn", txn, "{}")).isTrue();
        request("POST /v3/kv/txn", txn);
        assertThat(respond(503, "{'message':'etcdserver: no leader'}")).isTrue();
        assertThat(call("kv/txn", txn, applied)).isFalse();
        tap = connect();
        assertThat(call("kv/txn", txn, applied)).isTrue();
        assertThat(lines().get(2))
                .isEqualTo("RESPONSE_LOST txn if mod(k) = 0 then put k = \"\": succeeded at revision 0:"
                        + " this response was lost");
    }

    @Test
    void v2WritesAndWatchesAreRecorded() throws Exception {
        request("PUT /v2/keys/a", "value=1");
        send(Side.NODE, "HTTP/1.1 100 Continue\r\n\r\n".getBytes(UTF_8));
        respond(201, "{'action':'set','node':{'key':'/a','value':'1','modifiedIndex':4}}");
        request("GET /v2/keys/a?wait=true&waitIndex=5", "");
        send(Side.NODE, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n".getBytes(UTF_8));
        assertThat(recorder.stateOf("app").watches()).hasSize(1);
        tap.close(Side.NODE);

        assertThat(lines())
                .containsExactly(
                        "WRITE v2 PUT /a: set /a = \"1\" at index 4",
                        "WATCH_CREATED v2 GET /a wait=true waitIndex=5: waiting",
                        "WATCH_BROKEN v2 GET /a wait=true waitIndex=5: the member closed the connection");
    }

    @Test
    void aLargeMessageIsSkippedAndTheNextIsRead() throws Exception {
        pieceSize = 32 << 10;
        call("kv/range", "{}", "{'x':'" + "x".repeat(MessageSplitter.MAX_MESSAGE_BYTES) + "'}");
        call("kv/range", "{}", "{}");

        assertThat(events())
                .map(TrafficEvent::kind)
                .containsExactly(TrafficEvent.Kind.UNDECODED, TrafficEvent.Kind.READ);
    }

    @Test
    void otherProtocolsPassAndAreNotedOnce() throws Exception {
        assertThat(send(Side.CLIENT, new byte[] {0x16, 3, 1, 9})).isTrue();
        tap = connect();
        assertThat(send(Side.CLIENT, "my SECRET word\r\n\r\nagain\r\n".getBytes(UTF_8)))
                .isTrue();

        assertThat(lines())
                .containsExactly(
                        "UNDECODED the connection is passed on undecoded, since it uses TLS",
                        "UNDECODED the connection is passed on undecoded, since it is not plain HTTP or gRPC");
    }

    @Test
    void unfinishedMessagesShareOneLimitAndFreeItWhenClosed() throws Exception {
        pieceSize = 32 << 10;
        var first = tap;
        for (int i = 0; i < 40; i++) {
            request("POST /v3/kv/put", "{" + " ".repeat(1_000_000));
            tap = connect();
        }
        assertThat(lines()).isNotEmpty().allMatch(it -> it.endsWith("memory for decoding is full"));

        first.close(Side.CLIENT);
        call("kv/put", "{" + " ".repeat(1_000_000) + "}", "{}");
        assertThat(lines().getLast()).startsWith("WRITE");
    }

    @Test
    void silenceSparesLaterConnections() throws Exception {
        recorder.setFaults("app", new ClientFaults(1, 0, "", false));
        var later = connect();
        assertThat(List.of(tap.isSilent(), later.isSilent())).containsExactly(true, false);

        recorder.setFaults("app", ClientFaults.NONE);
        assertThat(tap.isSilent()).isFalse();
    }

    @Test
    void theLogDropsItsOldestEventsAndSaysSo() throws Exception {
        for (int i = 0; i < 40_000; i++) {
            recorder.record(new RelayLink("app", "turtle1"), TrafficEvent.of(TrafficEvent.Kind.READ, "get"));
        }

        var page = ControlConnection.parse(ControlConnection.encode(recorder.readAfter(0)), TrafficLog.Page.class);
        assertThat(page.entries()).hasSizeLessThan(1000);
        assertThat(page.discardedUntil()).isEqualTo(page.entries().getFirst().number() - 1);
    }
}
