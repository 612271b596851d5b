package turtlelab.classroom.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.classroom.action.LabAction;

/** The rules that keep other sites, and whoever has no token, away from a lab. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class ViewServerTest {
    static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    static final String KILL = "{\"verb\":\"kill\",\"words\":[\"turtle1\"]}";

    private final SingleFrameFeed feed = new SingleFrameFeed();
    private final RecordingActionExecutor executor = new RecordingActionExecutor();
    private final ViewServer server;
    private final URI address;

    ViewServerTest() throws IOException {
        server = ViewServer.start(ANY_PORT, ViewBackends.of(feed, executor));
        address = server.address();
    }

    @BeforeEach
    void forget() {
        executor.done.clear();
    }

    @AfterAll
    void end() {
        feed.end();
        server.close();
    }

    @Test
    void theAddressIsOnLoopbackWithATokenOf128BitsBehindTheHash() {
        assertThat(address.toString()).matches("http://127\\.0\\.0\\.1:\\d+/#token=[0-9a-f]{32}");
    }

    @Test
    void aPortInUseIsReportedWithAFix() {
        var taken = new InetSocketAddress(ANY_PORT.getAddress(), address.getPort());

        assertThatThrownBy(() -> ViewServer.start(taken, ViewBackends.of(feed, executor)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("port " + address.getPort() + " of ")
                .hasMessageContaining("--port");
    }

    @Test
    void aReaderGetsASnapshotFirst() throws IOException {
        var answer = get("/events").beginning();

        assertThat(answer.head()).contains("text/event-stream", "Cache-Control: no-store");
        assertThat(answer.body()).isEqualTo("id: 7-1\nevent: whole\ndata: " + SingleFrameFeed.JSON + "\n");
    }

    @Test
    void aReconnectingReaderResumesAfterItsLastFrame() throws IOException {
        var answer = get("/events").with("Last-Event-ID", "7-42").beginning();

        assertThat(answer.body()).startsWith("id: 7-42\nevent: beat\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/web/text.js", "/events", "/do", "/nothing"})
    void aForeignNameReadsNothing(String path) throws IOException {
        for (var host : List.of("other.example:" + address.getPort(), "127.0.0.1:1", "localhost")) {
            var answer = get(path).with("Host", host).response();

            assertThat(answer.status()).isEqualTo(421);
            assertThat(answer.body()).isEqualTo("Open the address that labctl has printed.");
        }
    }

    @Test
    void localhostIsNoForeignName() throws IOException {
        var answer = get("/").with("Host", "localhost:" + address.getPort()).response();

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.body()).contains("<title>Turtle Lab");
    }

    @Test
    void aChangeFromAnotherOriginIsRefusedEvenWithTheToken() throws IOException {
        assertRefused(kill().with("Origin", "http://other.example"), 403);
        assertRefused(kill().with("Origin", "http://127.0.0.1:1"), 403);
        assertRefused(kill().with("Origin", "null"), 403);
        assertRefused(kill().without("Origin"), 403);
    }

    @Test
    void aChangeNeedsTheTokenInItsHeader() throws IOException {
        assertRefused(kill().without("Authorization"), 401);
        assertRefused(kill().with("Authorization", "Bearer " + "0".repeat(32)), 401);
        assertRefused(
                RawPageRequest.change(address, "/do?" + address.getFragment(), KILL)
                        .without("Authorization")
                        .with("Cookie", address.getFragment()),
                401);
    }

    @Test
    void aChangeIsASmallPostOfJson() throws IOException {
        assertRefused(get("/do").withTokenOf(address), 405);
        assertRefused(kill().with("Content-Type", "text/plain"), 415);
        assertRefused(RawPageRequest.change(address, "/do", padded(64 * 1024 + 1)), 413);
        assertThat(RawPageRequest.change(address, "/do", padded(64 * 1024))
                        .response()
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aPreflightIsRefused() throws IOException {
        assertRefused(
                new RawPageRequest(address, "OPTIONS", "/do")
                        .with("Origin", "http://other.example")
                        .with("Access-Control-Request-Method", "POST"),
                403);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"verb\":\"kill\",\"words\":[\"turtle1; id\"]}",
                "{\"verb\":\"kill\",\"words\":[\"--all\"]}",
                "{\"verb\":\"kill\",\"words\":[]}",
                "{\"verb\":\"kill\",\"words\":[1]}",
                "{\"verb\":\"kill\"}",
                "{\"verb\":\"down\",\"words\":[]}",
                "{\"verb\":",
                "[]",
                ""
            })
    void onlyKnownActionsWithValidArgumentsRun(String json) throws IOException {
        assertRefused(RawPageRequest.change(address, "/do", json), 400);
    }

    @Test
    void aPreviewReturnsTheCommandAndChangesNothing() throws IOException {
        var answer = RawPageRequest.change(address, "/what-if", KILL).response();

        assertThat(answer.body())
                .isEqualTo("{\"command\":\"labctl kill turtle1\",\"safe\":true,"
                        + "\"sentence\":\"Writes go on.\",\"without\":[\"turtle1\"]}");
        assertThat(executor.done).isEmpty();
    }

    @Test
    void whatAGuardRefusesIsDoneByASecondRequestThatNamesItsSentence() throws IOException {
        var remove = "{\"verb\":\"remove\",\"words\":[\"turtle2\"]%s}";
        var first =
                RawPageRequest.change(address, "/do", remove.replace("%s", "")).response();
        assertThat(first.body()).contains("\"ending\":\"refused\"", RecordingActionExecutor.GUARD);
        assertThat(executor.done).isEmpty();

        var despite = ",\"despite\":\"" + RecordingActionExecutor.GUARD + "\"";
        var second = RawPageRequest.change(address, "/do", remove.replace("%s", despite))
                .response();

        assertThat(second.body()).contains("\"ending\":\"done\"");
        assertThat(executor.done).containsExactly(new LabAction(LabAction.Type.REMOVE, List.of("turtle2")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/web/base.css", "/events", "/do", "/nothing", "/%2e%2e/x"})
    void everyResponseCarriesThePolicy(String path) throws IOException {
        assertThat(get(path).beginning().head())
                .contains(
                        "Content-Security-Policy: default-src 'none'; script-src 'self'; style-src 'self';"
                                + " img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none';"
                                + " frame-ancestors 'none'; require-trusted-types-for 'script'\n",
                        "X-Content-Type-Options: nosniff",
                        "Referrer-Policy: no-referrer",
                        "Cross-Origin-Resource-Policy: same-origin")
                .doesNotContain("Access-Control", "Set-Cookie");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/page/ViewServer.class", "/room/index.html", "/web/../page/", "/web/no.js"})
    void onlyTheFilesOfThePageAreServed(String path) throws IOException {
        assertThat(get(path).response().status()).isEqualTo(404);
    }

    private void assertRefused(RawPageRequest request, int status) throws IOException {
        var answer = request.response();
        assertThat(answer.status()).as(answer.body()).isEqualTo(status);
        assertThat(answer.head()).doesNotContain("Access-Control");
        assertThat(executor.done).isEmpty();
    }

    private static String padded(int bytes) {
        return KILL + " ".repeat(bytes - KILL.length());
    }

    private RawPageRequest get(String path) {
        return new RawPageRequest(address, "GET", path);
    }

    private RawPageRequest kill() {
        return RawPageRequest.change(address, "/do", KILL);
    }
}
