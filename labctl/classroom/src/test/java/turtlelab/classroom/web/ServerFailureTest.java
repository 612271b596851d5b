package turtlelab.classroom.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.base.DebugLog;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.http.SimpleHttp;

class ServerFailureTest {
    @AfterEach
    void stopLogging() {
        DebugLog.setFailureSink(null);
    }

    @Test
    void aBugInAHandlerIsLoggedAndNotShownToTheClient() throws IOException {
        var logged = new CopyOnWriteArrayList<String>();
        DebugLog.setFailureSink(logged::add);
        WebRoutes.Handler broken = _ -> {
            throw new IllegalStateException("a bug");
        };
        var anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

        try (var server = PageServer.start(anyPort, "page", routes -> routes.read("/broken", broken))) {
            var reply =
                    SimpleHttp.send(SimpleHttp.Request.get(server.origin() + "/broken"), TestTimeouts.ofSeconds(60));

            assertThat(reply.status()).isEqualTo(500);
            assertThat(reply.body()).doesNotContain("a bug");
        }
        assertThat(logged).anyMatch(it -> it.startsWith("GET /broken: java.lang.IllegalStateException: a bug"));
    }
}
