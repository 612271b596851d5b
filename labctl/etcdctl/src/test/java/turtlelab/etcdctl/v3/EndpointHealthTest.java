package turtlelab.etcdctl.v3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.api.AlarmRequest;
import turtlelab.api.AlarmResponse;
import turtlelab.api.AlarmType;
import turtlelab.api.KVGrpc;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.RangeRequest;
import turtlelab.api.RangeResponse;
import turtlelab.common.base.RecordingClock;
import turtlelab.common.base.StdStreams;
import turtlelab.common.base.TestTimeouts;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.client.GrpcTimeouts;
import turtlelab.etcdctl.display.SimpleDisplay;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.ParsedFlags;

/** A member that takes a second for the first request of a client, and 3 ms for every other. */
class EndpointHealthTest {

    private static final String HOST = "127.0.0.1";
    private static final GrpcTimeouts TIMEOUT = GrpcTimeouts.of(TestTimeouts.ofSeconds(30), TestTimeouts.ofSeconds(20));

    private final RecordingClock time = new RecordingClock();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private Status linearizable = Status.OK;
    private boolean isCold = true;
    private final AlarmResponse.Builder alarms = AlarmResponse.newBuilder();
    private Server server;

    @BeforeEach
    void start() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new Keys())
                .addService(new Alarms())
                .build()
                .start();
    }

    @AfterEach
    void stop() throws InterruptedException {
        server.shutdownNow().awaitTermination(TestTimeouts.seconds(5), TimeUnit.SECONDS);
    }

    private void health() throws InterruptedException {
        var out = new PrintStream(output, true, UTF_8);
        health(new StdStreams(InputStream.nullInputStream(), out, out));
    }

    private void health(StdStreams streams) throws InterruptedException {
        var endpoints = List.of(HOST + ":" + server.getPort());
        try (var cluster = new GrpcCluster(endpoints, TIMEOUT)) {
            new EndpointCommands(
                            some -> new GrpcCluster(some, TIMEOUT),
                            cluster,
                            new SimpleDisplay(streams, false, false),
                            time,
                            url -> url)
                    .health(new ParsedFlags(), streams.err());
        }
    }

    @Test
    void theReportedLatencyExcludesClientStartup() throws Exception {
        health();
        assertThat(output.toString(UTF_8)).endsWith("committed proposal: took = 3ms\n");
    }

    @Test
    void aMemberThatAnswersOnlyForItselfIsUnhealthy() {
        linearizable = Status.UNAVAILABLE.withDescription("etcdserver: no leader");
        assertThatThrownBy(this::health)
                .isInstanceOfSatisfying(
                        CtlException.class,
                        failure -> assertThat(failure.text()).contains("unhealthy cluster"));
        assertThat(output.toString(UTF_8)).endsWith("is unhealthy: failed to commit proposal: etcdserver: no leader\n");
    }

    @Test
    void anAlarmIsUnhealthy() {
        alarms.addAlarmsBuilder().setAlarm(AlarmType.NOSPACE);

        assertThatThrownBy(this::health).isInstanceOf(CtlException.class);
        assertThat(output.toString(UTF_8)).endsWith("failed to commit proposal: Active Alarm(s): NOSPACE \n");
    }

    @Test
    void eachReaderGetsTheLineOnce() throws Exception {
        health();
        assertThat(output.toString(UTF_8)).hasLineCount(1);
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();

        health(new StdStreams(
                InputStream.nullInputStream(), new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8)));

        assertThat(err.toString(UTF_8)).isEqualTo(out.toString(UTF_8)).contains("is healthy");
    }

    private final class Alarms extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> observer) {
            observer.onNext(alarms.build());
            observer.onCompleted();
        }
    }

    private final class Keys extends KVGrpc.KVImplBase {
        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
            time.pause(isCold ? Duration.ofSeconds(1) : Duration.ofMillis(3));
            isCold = false;
            if (!request.getSerializable() && !linearizable.isOk()) {
                observer.onError(linearizable.asRuntimeException());
                return;
            }
            observer.onNext(RangeResponse.getDefaultInstance());
            observer.onCompleted();
        }
    }
}
