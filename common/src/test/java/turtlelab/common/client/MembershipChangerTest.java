package turtlelab.common.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.Clock;
import turtlelab.common.base.TestTimeouts;

/** Tests against a member that applies a change but loses the response, and refuses a repeat. */
class MembershipChangerTest {

    private static final List<String> URLS = List.of("http://new:2380");

    private final AtomicReference<String> member = new AtomicReference<>("");
    private final AtomicInteger changes = new AtomicInteger();
    private HttpServer server;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v3/cluster/member/list", it -> respond(it, 200, "{\"members\":[" + member.get() + "]}"));
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static String entry(String name, boolean learner) {
        return "{\"ID\":\"7\",\"name\":\"%s\",\"peerURLs\":[\"%s\"],\"isLearner\":%b}"
                .formatted(name, URLS.getFirst(), learner);
    }

    private void loseResponse(String change, String before, String after) {
        member.set(before);
        server.createContext("/v3/cluster/member/" + change, exchange -> {
            if (changes.getAndIncrement() == 0) {
                member.set(after);
                exchange.close();
            } else {
                respond(exchange, 400, "{\"message\":\"etcdserver: refused\"}");
            }
        });
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    private MembershipChanger changer() {
        var url = "http://127.0.0.1:" + server.getAddress().getPort();
        return new MembershipChanger(
                new GatewayCluster(List.of(url), TestTimeouts.ofSeconds(10)),
                RetryLoop.ofTransientErrors(Clock.SYSTEM));
    }

    @Test
    void anAddIsFoundInTheMemberList() throws Exception {
        loseResponse("add", "", entry("", true));
        assertThat(changer().add(URLS, true).member().id()).isEqualTo(7);
        assertThat(changer().add(URLS, true).member().id()).isEqualTo(7);
    }

    @Test
    void aMemberThatHasRunIsNotTakenForTheNewOne() {
        loseResponse("add", entry("old", false), entry("old", false));
        assertThatThrownBy(() -> changer().add(URLS, false)).hasMessage("etcdserver: refused");
    }

    @Test
    void aRemovalIsFoundInTheMemberList() throws Exception {
        loseResponse("remove", entry("old", false), "");
        assertThat(changer().remove(7)).isEmpty();
    }

    @Test
    void aRemovalThatDidNotHappenFails() {
        loseResponse("remove", entry("old", false), entry("old", false));
        assertThatThrownBy(() -> changer().remove(7)).hasMessage("etcdserver: refused");
    }

    @Test
    void aPromotionIsNotSentAgain() throws Exception {
        loseResponse("promote", entry("new", true), entry("new", false));
        changer().promote(7);
        assertThat(changes).hasValue(1);
    }
}
