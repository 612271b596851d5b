package turtlelab.system.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Json;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.fixture.UsesFixedAddresses;
import turtlelab.features.fixture.ClassHost;
import turtlelab.features.fixture.GoldenFiles;

/**
 * A hosted room as version 0.2.0 left it at Ctrl-C, with an agenda and a pack. Ada is at the second step of a lesson
 * and has taken a hint, and Bo has raised a hand.
 */
@EnabledOnOs(OS.LINUX)
@UsesFixedAddresses
class HostedRoomCompatibilityIT {
    private static final Set<String> STORED_KEYS =
            Set.of("code", "seat", "name", "lesson", "step", "hints", "hand", "question", "labSeat", "current");

    @Test
    void itsSeatsTokensProgressAndAgendaOpen(@TempDir Path folder) throws Exception {
        GoldenFiles.unpack(GoldenFiles.path("d72d6ad8", "room.zip"), folder);
        // A closed room is kept for a day, so the test moves its closing to the present.
        var roster = folder.resolve(".lab-room/room.jsonl");
        var now = String.valueOf(Instant.now().toEpochMilli());
        Files.writeString(roster, Files.readString(roster).replaceAll("(?<=\"(written|heard)\":)\\d+", now));
        var secrets = Json.read(Files.readString(folder.resolve(".lab-room/seats/1/secrets.json")));
        var serve = "labctl room serve --no-open --host-labs --agenda agenda.yaml --listen ";

        try (var host = new ClassHost(folder, serve + TestNetwork.allocate().address(1));
                var client = HttpClient.newHttpClient()) {
            GoldenFiles.replay(GoldenFiles.path("d72d6ad8", "room.jsonl"), host.terminal(), STORED_KEYS::contains);
            var ada = new ClassParticipant(client, host.link());
            ada.useToken(secrets.path("participant").asText());

            assertThat(ada.awaitEnd()).contains("first-cluster, step 2 of 4");
            assertThat(host.terminal().succeed("room next")).containsPattern("> +2 .* backup");
        }
    }
}
