package turtlelab.labctl.bench.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.tls.Tls;

class V2WorkloadTest {

    /** Over before any client has connected, as any run can be on a busy machine. */
    private static final Duration SHORT = Duration.ofNanos(1);

    private final AtomicLong sets = new AtomicLong();
    private final AtomicLong gets = new AtomicLong();
    private volatile int status = 200;
    private HttpServer server;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v2/keys/bench/", this::respond);
        server.start();
    }

    @AfterEach
    void end() {
        server.stop(0);
    }

    @Test
    void everySetIsAFormAndCounted() throws InterruptedException {
        var loadResult = run(true);
        assertThat(sets).hasValue(8 * BenchWorkload.MIN_REQUESTS);
        assertThat(gets.get()).isZero();
        assertThat(loadResult.perSecond()).isPositive();
        assertThat(loadResult.p50Nanos()).isPositive();
        assertThat(loadResult.errors()).isZero();
    }

    @Test
    void theRateIsThatOfTheWholeRun() throws InterruptedException {
        var loadResult = run(true, Duration.ofMillis(500));
        assertThat(loadResult.perSecond()).isPositive().isLessThanOrEqualTo(sets.get() / 0.5);
    }

    @Test
    void aGetOfAMissingKeyCountsAsSuccess() throws InterruptedException {
        status = 404;
        var loadResult = run(false);
        assertThat(gets.get()).isPositive();
        assertThat(loadResult.perSecond()).isPositive();
        assertThat(loadResult.errors()).isZero();
    }

    @Test
    void aRefusedSetIsAnErrorAndNoAcknowledgement() throws InterruptedException {
        status = 500;
        var loadResult = run(true);
        assertThat(loadResult.perSecond()).isZero();
        assertThat(loadResult.errors()).isEqualTo(sets.get());
    }

    @Test
    void aDisconnectedClientReconnects() throws InterruptedException {
        status = 0;
        var loadResult = run(true);
        assertThat(sets.get()).isGreaterThan(8);
        assertThat(loadResult.perSecond()).isZero();
        assertThat(loadResult.errors()).isBetween(8L, sets.get());
    }

    private LoadResult run(boolean writing) throws InterruptedException {
        return run(writing, SHORT);
    }

    private LoadResult run(boolean writing, Duration length) throws InterruptedException {
        var url = "http://127.0.0.1:" + server.getAddress().getPort();
        return new V2Workload(8, writing).run(new BenchTargets(List.of(url), Tls.NONE), length);
    }

    /** Status 0 closes the connection. */
    private void respond(HttpExchange exchange) throws IOException {
        var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.US_ASCII);
        boolean isSet = exchange.getRequestMethod().equals("PUT") && body.startsWith("value=turtle");
        (isSet ? sets : gets).incrementAndGet();
        if (status != 0) {
            exchange.sendResponseHeaders(status, 2);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().write('}');
        }
        exchange.close();
    }
}
