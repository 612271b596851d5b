package turtlelab.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.FaultInjector;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Ports;
import turtlelab.labctl.lab.action.DownAction;
import turtlelab.labctl.lab.action.StartAction;
import turtlelab.labctl.lab.action.UpAction;
import turtlelab.labctl.render.ProgressReporter;

/** Tests of the actual effect of process, disk and clock faults on turtled. */
@Tag(LongTags.EXTENDED)
class NodeFaultsIT {

    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(30);
    private static final NodeSpec NODE =
            new NodeSpec("turtle1", TestNetwork.allocate().address(2), "10.0.89.2");

    /** A path longer than a Unix socket address allows. */
    private static final String DEEP = "deep".repeat(25);

    private LiveLab lab;
    private FaultInjector faultInjector;

    @BeforeEach
    void createLab(@TempDir Path folder) throws InterruptedException {
        lab = LiveLab.on(
                new LabSpec("local", Engine.TURTLED, "t", "256m", Ports.STANDARD, "box", List.of(NODE)),
                new LabFolder(folder.resolve(DEEP)));
        faultInjector = new FaultInjector(lab, ProgressReporter.silent());
        new UpAction(lab, ProgressReporter.silent(), TIMEOUT).run();
    }

    @AfterEach
    void takeDown() throws InterruptedException {
        if (lab != null) {
            new DownAction(lab, ProgressReporter.silent(), TIMEOUT).run();
            assertThat(lab.folder().path()).doesNotExist();
        }
    }

    @Test
    void clocksAreOffByTheSumOfTheirFaultsAlsoAfterARestart() throws Exception {
        inject("clock-offset all -10m");
        assertThat(minutesAhead()).isEqualTo(-10);
        inject("restart all");
        eventually("the clock is ten minutes behind", this::minutesAhead, it -> it == -10);
        inject("clock-jump all +1h --every 500ms");
        eventually("the clock jumps by an hour", this::minutesAhead, it -> it == 50);
        eventually("the clock is ten minutes behind", this::minutesAhead, it -> it == -10);
        faultInjector.healOwn();
        assertThat(minutesAhead()).isZero();
        inject("clock-drift all +900%");
        eventually("the clock is ahead", this::minutesAhead, it -> it > 0);
    }

    @Test
    void aSlowDiskDelaysWritesAndAFailingOneStopsTheNodeUntilExpiry() throws Exception {
        inject("disk-slow all 1100ms");
        long before = lab.time().nanos();
        assertThat(write()).isPresent();
        assertThat(lab.time().since(before)).isGreaterThan(Duration.ofMillis(1100));
        eventually("the slow sync is logged", this::log, it -> it.contains("slow fdatasync"));
        faultInjector.healOwn();

        inject("disk-error all --for 5s");
        assertThat(write()).isEmpty();
        eventually("the failure is logged", this::log, it -> it.contains("the disk is failing"));
        eventually("the fault expires", faultInjector::active, List::isEmpty);
        eventually("a write succeeds", this::write, Optional::isPresent);
    }

    @Test
    void aThrottledNodeAlternatelyPausesAndRuns() throws Exception {
        inject("starve all 70%");
        for (boolean paused : List.of(true, false, true)) {
            eventually(
                    paused ? "it is paused" : "it runs",
                    () -> lab.process(NODE).orElseThrow(),
                    it -> it.paused() == paused);
        }
        faultInjector.healOwn();
        assertThat(lab.process(NODE).orElseThrow().paused()).isFalse();
    }

    @Test
    void aFlippedByteInTheLogStopsTheStart() throws Exception {
        for (int i = 0; i < 10; i++) {
            assertThat(write()).isPresent();
        }
        inject("flip-byte all");
        assertThatThrownBy(() -> new StartAction(lab, ProgressReporter.silent(), TIMEOUT).run(List.of(NODE)))
                .hasMessageContaining("died right after its start")
                .hasMessageContaining(".wal");
    }

    private void inject(String fault) throws InterruptedException {
        faultInjector.add(FaultSpec.parse(fault), true);
    }

    private String log() {
        return String.join("\n", lab.lastLogLines(NODE, 100));
    }

    private long minutesAhead() {
        return Math.round(Duration.between(Instant.now(), write().orElseThrow()).toSeconds() / 60.0);
    }

    /** The node's wall clock, derived from a new key's expiration; empty if the write fails. */
    private Optional<Instant> write() {
        var put = HttpRequest.newBuilder(URI.create(lab.endpoint(NODE) + "/v2/keys/k?value=v&ttl=1"))
                .timeout(TIMEOUT)
                .PUT(HttpRequest.BodyPublishers.noBody());
        try (var http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var answer = Json.read(
                    http.send(put.build(), HttpResponse.BodyHandlers.ofString()).body());
            return Optional.ofNullable(answer.at("/node/expiration").textValue())
                    .map(Instant::parse);
        } catch (IOException | InterruptedException _) {
            return Optional.empty();
        }
    }
}
