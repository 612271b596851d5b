package turtlelab.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.classroom.event.EventJson;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.UsesFixedAddresses;
import turtlelab.drivers.api.HostTools;
import turtlelab.features.fixture.CommandLineLab;
import turtlelab.features.fixture.GoldenFiles;

/** Exit codes, JSON, stored files and Gherkin steps as recorded from versions 0.1.0 to 0.4.0. */
@UsesFixedAddresses // a stored lab has the addresses with which it was recorded
class CompatibilityIT {

    /** Keys whose values programs match. Of the others only the JSON type is compared. */
    private static final Set<String> ENUMERATIONS = Set.of("verdict", "kind", "pace", "words");

    /** Keys whose values may be reworded. */
    private static final Set<String> PROSE = Set.of("reason", "grounds", "title", "goal", "lines", "result");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"13f3e079", "77229422", "d72d6ad8", "9f0e8fd0"})
    void storedCertificatesFaultsHistoriesLessonsAndProgressOpen(String commit) throws Exception {
        try (var lab = openStored(commit)) {
            GoldenFiles.replay(GoldenFiles.path(commit, "stored.jsonl"), lab, key -> !PROSE.contains(key));
        }
    }

    @Test
    void storedProgressStaysWithItsLesson() throws Exception {
        try (var lab = openStored("9f0e8fd0")) {
            assertThat(Json.read(lab.succeed("lesson list --json")))
                    .map(it ->
                            it.path("name").asText() + ": " + it.path("state").asText())
                    .contains("two-leaders: finished", "stale-read: step 1/2");
        }
    }

    @Test
    void aStoredRecordingAgendaAndChallengeAreStillUsable() throws Exception {
        try (var lab = openStored("d72d6ad8")) {
            var recording = folder.resolve(".lab-lessons/recording.jsonl");
            assertThat(Files.readString(recording).strip().lines())
                    .hasSize(162)
                    .allMatch(it -> EventJson.read(it).isPresent());
            lab.succeed("view --export replay.html");
            assertThat(folder.resolve("replay.html")).content().contains("Elect two leaders in one term");

            lab.succeed("room handout agenda.yaml");
            assertThat(folder.resolve("trainer.html")).content().contains("etcd for the platform team", "our-runbook");

            lab.succeed("lesson next"); // repeats the stored moves with the rule on
            assertThat(lab.succeed("lesson show --json")).containsPattern("move \\d+ of 16");
            lab.succeed("lesson stop");
        }
    }

    @Test
    void anUnhealthyLabKeepsItsExitCodesAndJson() throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            lab.export("LAB_SEAT", "3");
            GoldenFiles.replay(
                    GoldenFiles.path("dc4735ab", "live.jsonl"), lab, Set.of("health", "role", "isHealthy")::contains);
        }
    }

    @Test
    void outagesChangeTheSameKeysAndADiagnosisKeepsItsJson() throws Exception {
        var exact = Set.of("kind", "words", "health", "cause", "node", "action", "command", "loss");
        try (var lab = new CommandLineLab(folder);
                var client = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build()) {
            lab.succeed("up 1");
            var endpoint = Json.read(lab.succeed("env --client app --json"))
                    .path("ETCDCTL_ENDPOINTS")
                    .asText();
            var watch = HttpRequest.newBuilder(URI.create(endpoint + "/v3/watch"))
                    .timeout(TestTimeouts.ofSeconds(60))
                    .POST(HttpRequest.BodyPublishers.ofString(
                            "{\"create_request\":{\"key\":\"YQ==\",\"range_end\":\"eg==\"}}"))
                    .build();

            for (var outage : List.of("outage-1.jsonl", "outage-2.jsonl")) {
                // The outage needs an open connection, and that of a watch never times out.
                try (var _ = client.send(watch, HttpResponse.BodyHandlers.ofInputStream())
                        .body()) {
                    GoldenFiles.replay(GoldenFiles.path("9f0e8fd0", outage), lab, exact::contains);
                }
            }
            GoldenFiles.replay(GoldenFiles.path("9f0e8fd0", "live.jsonl"), lab, exact::contains);
        }
    }

    @Test
    void aClosedRoomKeepsItsJson() throws Exception {
        var lab = new CommandLineLab(folder);
        GoldenFiles.unpack(GoldenFiles.path("9f0e8fd0", "room.zip"), folder);
        // A closed room is kept for a day, so the test moves its closing to the present.
        var roster = folder.resolve(".lab-room/room.jsonl");
        var now = String.valueOf(Instant.now().toEpochMilli());
        Files.writeString(roster, Files.readString(roster).replaceAll("(?<=\"(written|heard)\":)\\d+", now));
        var exact = Set.of("seat", "name", "lesson", "step", "attempts", "hints", "question", "finished", "points");

        GoldenFiles.replay(GoldenFiles.path("9f0e8fd0", "room.jsonl"), lab, exact::contains);
    }

    @Test
    void theVagrantfileKeepsTheNetworkAndPortsOfAStoredFolder() throws Exception {
        assumeTrue(HostTools.findMissing(System.getenv(), "ruby").isEmpty(), "needs ruby");
        var lab = new CommandLineLab(folder);
        GoldenFiles.unpack(GoldenFiles.path("9f0e8fd0", "vagrant.zip"), folder);
        var variables = Json.read(Files.readString(folder.resolve(".vagrant/turtlelab.json")));

        var output = lab.script("""
            ruby -I "${0%/*}/../../bootstrap/vagrant" -r lab_config -r machine_record -e '
              lab = TurtleLab::LabConfig.new(Dir.pwd)
              puts lab.internal_network
              %w[client peer ssh].each { |kind| puts lab.forwarding(lab.node("turtle2"), kind)[:host] }'
            """);

        assertThat(output.lines()).endsWith(variables.path("network").asText(), "23813", "22813", "21813");
    }

    @Test
    void aStoredLabOnASharedAddressStartsWithItsPortsAndKeys() throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            lab.export("LAB_SEAT", "3");
            GoldenFiles.unpack(GoldenFiles.path("dc4735ab", "shared-loopback.zip"), folder);
            for (var node : List.of("turtle1", "turtle2", "turtle3")) {
                var conf = folder.resolve(".lab-3", node, "turtled.conf");
                Files.writeString(conf, Files.readString(conf).replace("{folder}", folder.toString()));
            }
            var exact = Set.of("ETCDCTL_ENDPOINTS", "clientUrl", "id", "clusterId", "health", "voting", "quorum");

            GoldenFiles.replay(GoldenFiles.path("dc4735ab", "shared-loopback.jsonl"), lab, exact::contains);

            assertThat(lab.succeed("ctl get colour")).contains("colour\nred\n");
        }
    }

    @Test
    void theReplayScriptOfAFailureStillRuns() throws Exception {
        Files.copy(GoldenFiles.path("dc4735ab", "faults.yaml"), folder.resolve("faults.yaml"));
        Files.writeString(folder.resolve("replay.feature"), """
            Feature: Replay
              Scenario: Faults of nodes and of a process
                Given a healthy cluster of 3 nodes
                And I start "tail -f /dev/null" as app
                When the fault script "faults.yaml" is run
            """);

        assertThat(new CommandLineLab(folder).succeed("test --no-html replay.feature"))
                .containsSubsequence(
                        "delay leader 20ms --jitter 5ms",
                        "isolate app --one-way out",
                        "pause app",
                        "stop app",
                        "kill follower");
    }

    private CommandLineLab openStored(String commit) throws IOException {
        var lab = new CommandLineLab(folder);
        GoldenFiles.unpack(GoldenFiles.path(commit, "stored.zip"), folder);
        return lab;
    }

    @ParameterizedTest
    @ValueSource(strings = {"13f3e079", "77229422", "d72d6ad8"})
    void commandsOnARunningLabKeepTheirExitCodesAndJson(String commit) throws Exception {
        try (var lab = new CommandLineLab(folder)) {
            GoldenFiles.replay(GoldenFiles.path(commit, "live.jsonl"), lab, ENUMERATIONS::contains);
        }
    }
}
