package turtlelab.system.hosting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Clock;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.fixture.UsesFixedAddresses;
import turtlelab.features.fixture.ClassHost;

/** Twenty seats finish the first lesson. It prints their memory, idle CPU and command latency. */
@StartsCluster
@EnabledOnOs(OS.LINUX)
@Tag(LongTags.LOAD)
@UsesFixedAddresses
class FullClassIT {
    private static final int SEATS = Integer.getInteger("class.seats", 20);
    private static final Duration IDLE_TIME = Duration.ofSeconds(20);

    /** Without the longer timeouts that other tests have. */
    private static final String SERVE =
            "env -u ETCDCTL_DIAL_TIMEOUT -u ETCDCTL_COMMAND_TIMEOUT labctl room serve --no-open --host-labs --listen ";

    @TempDir
    Path folder;

    @Test
    @SuppressWarnings("try") // closes early, to measure that
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void everyParticipantFinishesTheFirstLesson() throws Exception {
        var client = HttpClient.newHttpClient();
        var address = TestNetwork.allocate().address(1);
        try (var host = new ClassHost(folder, SERVE + address);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var all = new ArrayList<ClassParticipant>();
            var lessons = new ArrayList<Callable<ClassParticipant>>();
            for (int seat = 1; seat <= SEATS; seat++) {
                var participant = join(client, host, seat);
                all.add(participant);
                var network = "127.1." + seat;
                lessons.add(() -> {
                    play(participant, network);
                    return participant;
                });
            }
            long began = Clock.SYSTEM.nanos();
            var played = threads.invokeAll(lessons);
            System.out.printf("%d seats at once: %s%n", SEATS, Clock.SYSTEM.since(began));
            // The figures are also of interest if a seat has failed.
            assertAll(() -> measure(host, all), () -> assertAll(played.stream().map(it -> it::get)));
            began = Clock.SYSTEM.nanos();
            host.close();
            System.out.printf("closing the room: %s%n", Clock.SYSTEM.since(began));
        } finally {
            client.shutdownNow();
        }
    }

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void everySeatChangesItsLessonAtOnce() throws Exception {
        var client = HttpClient.newHttpClient();
        try (var host = new ClassHost(folder, SERVE + TestNetwork.allocate().address(1));
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var all = new ArrayList<ClassParticipant>();
            for (int seat = 1; seat <= SEATS; seat++) {
                all.add(join(client, host, seat));
            }
            for (var command : List.of("start replication", "start read-index", "retry")) {
                var meter = new CpuMeter(host.listProcesses());
                long began = Clock.SYSTEM.nanos();
                var changes = all.stream()
                        .map(it -> threads.submit(() -> it.type("labctl lesson " + command)))
                        .toList();
                for (var change : changes) {
                    assertThat(change.get()).contains("Done?").doesNotContain("Exit code");
                }
                double seconds = Clock.SYSTEM.since(began).toMillis() / 1000.0;
                System.out.printf(
                        "lesson %s: the last of %d seats waits %.0f s; CPU of a seat's existing processes: %.1f s%n",
                        command, SEATS, seconds, meter.cores() * seconds / SEATS);
            }
        } finally {
            client.shutdownNow();
        }
    }

    private static ClassParticipant join(HttpClient client, ClassHost host, int seat) throws Exception {
        var participant = new ClassParticipant(client, host.link());
        assertThat(participant.join(host.link(), "P" + seat)).contains("token");
        var _ = participant.watch();
        participant.stayPresent();
        return participant;
    }

    private static void play(ClassParticipant it, String network) throws Exception {
        it.type("labctl lesson start first-cluster");
        it.type("labctl start turtle1");
        assertThat(it.type("labctl ctl put greeting hello")).contains("Error: ");
        advance(it);
        it.type("labctl start");
        var leader = Pattern.compile("(?m)^(turtle\\d) .* leader ").matcher(it.type("labctl status"));
        assertThat(leader.find()).as(it::transcript).isTrue();
        it.type("labctl lesson answer " + leader.group(1));
        advance(it);
        it.type("etcdctl --endpoints %s.2:2379 put greeting hello".formatted(network));
        it.type("etcdctl --endpoints %s.4:2379 get greeting".formatted(network));
        advance(it);
        it.type("labctl stop");
        it.type("labctl start");
        it.type("etcdctl get greeting");
        assertThat(it.type("labctl lesson check")).as(it::transcript).contains("You have finished this lesson");
    }

    private static void advance(ClassParticipant it) throws Exception {
        assertThat(it.type("labctl lesson check") + it.type("labctl lesson next"))
                .as(it::transcript)
                .doesNotContain("Exit code");
    }

    private static void measure(ClassHost host, List<ClassParticipant> all) throws Exception {

        var processes = host.listProcesses();
        Clock.SYSTEM.pause(IDLE_TIME); // the last seats have just restarted their nodes
        var meter = new CpuMeter(processes);
        Clock.SYSTEM.pause(IDLE_TIME);
        double cores = meter.cores();
        var outputs = new ArrayList<String>();
        var latencies = new ArrayList<Long>();
        for (var participant : all) {
            long began = Clock.SYSTEM.nanos();
            outputs.add(participant.type("etcdctl put a b"));
            latencies.add(Clock.SYSTEM.since(began).toMillis());
        }
        var megabytes = new ArrayList<Long>();
        for (var process : processes) {
            var line = Files.readAllLines(Path.of("/proc/" + process.pid(), "smaps_rollup"))
                    .get(2);
            megabytes.add(Long.parseLong(line.replaceAll("\\D", "")) * 1024 / 1_000_000);
        }
        Collections.sort(latencies);
        Collections.sort(megabytes);
        long total = megabytes.stream().mapToLong(it -> it).sum();
        System.out.printf(
                "PSS per seat: %d MB; of each process: %s%nidle: %.2f cores%nms for a put: %s%n",
                total / SEATS, megabytes, cores, latencies);
        assertThat(outputs).allMatch(it -> it.contains("OK"));
        assertThat(total).as("MB that doctor estimates").isLessThan(600 + 390L * SEATS);
    }
}
