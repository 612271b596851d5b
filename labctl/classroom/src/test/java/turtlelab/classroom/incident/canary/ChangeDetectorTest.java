package turtlelab.classroom.incident.canary;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.classroom.metrics.RpcCounters;
import turtlelab.labctl.lab.CommandLog;

/** Tests of how served requests become the steps of an incident. */
class ChangeDetectorTest {
    private boolean disarmed;
    private final ChangeDetector detector = new ChangeDetector("turtle1", _ -> disarmed);

    private List<String> scrape(int puts, int txns, int alarms) {
        var line = RpcCounters.METRIC + "{grpc_code=\"OK\",grpc_method=\"%s\"} %d%n";
        var metrics = line.formatted("Put", puts) + line.formatted("Txn", txns) + line.formatted("Alarm", alarms);
        return detector.since(metrics, 0, 0).stream().map(ServedChange::verb).toList();
    }

    @Test
    void onlyNewRequestsOfOtherClientsCountAlsoAcrossARestart() {
        assertThat(scrape(5, 10, 0)).isEmpty();
        assertThat(detector.since("", 0, 0)).isEmpty();
        assertThat(scrape(7, 20, 0)).containsExactly("put", "put");
        assertThat(scrape(1, 0, 0)).containsExactly("put");
    }

    @Test
    void listingAlarmsIsFree() {
        assertThat(scrape(0, 0, 0)).isEmpty();
        assertThat(scrape(0, 0, 2)).isEmpty();
        disarmed = true;
        assertThat(scrape(0, 0, 4)).containsExactly("alarm disarm");
    }

    @Test
    void noCommandCountsTwice(@TempDir Path folder) {
        var log = new ChangeLog(folder);
        for (var verb : List.of("put", "member add", "defrag")) {
            log.append(new ServedChange(100, 200, "turtle1", verb));
        }
        log.append(new ServedChange(200, 300, "turtle2", "defrag"));
        log.append(new ServedChange(200, 300, "turtle2", "put"));
        var commands = List.of(
                new CommandLog.Entry(110, 10, List.of("ctl", "put", "k", "v"), 0),
                new CommandLog.Entry(50, 900, List.of("replace", "turtle3"), 0));

        assertThat(log.besides(commands))
                .extracting(it -> it.verb() + " " + it.node())
                .containsExactly("defrag turtle1", "put turtle2");
    }
}
