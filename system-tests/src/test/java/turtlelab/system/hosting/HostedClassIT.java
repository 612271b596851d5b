package turtlelab.system.hosting;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.RandomAccessFile;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.fixture.UsesFixedAddresses;
import turtlelab.common.tls.TlsFiles;
import turtlelab.features.fixture.ClassHost;
import turtlelab.features.fixture.CommandLineLab;

/** Tests of a hosted class with real labs. */
@StartsCluster
@EnabledOnOs(OS.LINUX)
@UsesFixedAddresses
class HostedClassIT {
    private static final String HOST = TestNetwork.allocate().address(1);
    private static final String SERVE = "labctl room serve --no-open --host-labs --listen " + HOST + " ";

    private final HttpClient client = HttpClient.newHttpClient();

    @TempDir
    Path folder;

    @AfterEach
    void disconnect() {
        client.shutdownNow();
    }

    private static ClassParticipant join(HttpClient client, URI link, String name) throws Exception {
        var participant = new ClassParticipant(client, link);
        assertThat(participant.join(link, name)).contains("token");
        return participant;
    }

    @Test
    void seatsAreApartSurviveAKillAndEndWithTheRoom() throws Exception {
        try (var host = new ClassHost(folder, SERVE + "--seats 2 --agenda half-day")) {
            var ada = join(client, host.link(), "=Ada<b>");
            var bo = join(client, host.link(), "Bo");
            assertThat(new ClassParticipant(client, host.link()).join(host.link(), "Cy"))
                    .contains("All 2 seats are taken");

            assertThat(ada.type("labctl up 1")).contains("http://127.1.1.2:2379");
            assertThat(ada.type("etcdctl put whose ada")).contains("OK");
            assertThat(bo.type("etcdctl get whose")).contains("Refused: there is no lab");
            assertThat(bo.type("curl http://127.1.1.2:2379/health")).contains("not an address of your lab");
            ada.begin("etcdctl watch whose --rev 1");
            ada.read((text, _) -> text.contains("PUT"));
            ada.post("/console/cancel", Map.of());
            assertThat(ada.awaitEnd()).contains("Cancelled");

            host.killAndRestart();
            assertThat(ada.type("etcdctl get whose")).contains("whose\nada");
            assertThat(host.listProcesses()).hasSizeGreaterThan(1);
            ada.begin("etcdctl elect boss ada"); // alone, it would halt its JVM at the signal
            assertThat(host.terminal().succeed("room show --csv")).contains("1,'=Ada<b>,");
            assertThat(host.terminal().succeed("room next")).contains(">  1   9:00  talk Why a cluster");
        }
    }

    @Test
    @Tag(LongTags.EXTENDED)
    void commandsOfOneSeatInjectFaultsAtOnceAndAFullSeatLeavesTheOthersAlone() throws Exception {
        try (var host = new ClassHost(folder, SERVE)) {
            var ada = join(client, host.link(), "Ada");
            var bo = join(client, host.link(), "Bo");
            ada.type("labctl up");
            for (int node = 1; node <= 3; node++) {
                ada.begin("labctl fault add delay turtle%d 10ms".formatted(node));
            }
            assertThat(ada.awaitEnd()).doesNotContain("Exit code", "Exception");
            assertThat(ada.type("labctl fault list")).contains("turtle1", "turtle2", "turtle3");

            var sparse = folder.resolve(".lab-room/seats/1/large").toFile();
            try (var file = new RandomAccessFile(sparse, "rw")) {
                file.setLength(3L << 30);
                assertThat(ada.type("etcdctl put a b")).contains("your seat uses more than 2 GB");
                assertThat(bo.type("labctl lesson list")).contains("first-cluster");
                file.setLength(5L << 30);
                ada.read((text, _) -> text.contains("too much disk space"));
                host.awaitNoLab();
            }
        }
    }

    @Test
    @Tag(LongTags.EXTENDED)
    void anIdleSeatIsReleasedAndResumesItsStep() throws Exception {
        try (var host = new ClassHost(folder, SERVE + "--idle-after 20s")) {
            var ada = join(client, host.link(), "Ada");
            assertThat(ada.type("labctl lesson start backup --step 2")).contains("Since your snapshot");

            host.awaitNoLab();
            assertThat(ada.awaitEnd()).contains("is set up again", "Since your snapshot");
            assertThat(ada.type("etcdctl get invoices/1")).contains("paid");

            host.stopAndRestart();
            assertThat(ada.awaitEnd()).contains("Since your snapshot");

            assertThat(host.terminal().succeed("room dismiss 1"))
                    .contains("Deleting the hosted lab, keys and progress of 1 seat");
            var refusal = eventually(
                    "the seat is refused", () -> ada.post("/present", Map.of()), it -> it.statusCode() != 200);
            assertThat(refusal.body()).contains("You have no seat here");
            eventually("the seat is deleted", () -> Files.notExists(folder.resolve(".lab-room/seats/1")));
            assertThat(host.listProcesses()).hasSize(1);
        }
    }

    @Test
    @Tag(LongTags.EXTENDED)
    void aFurtherHostReportsToTheRoomAndServesHttps() throws Exception {
        var own = Files.createDirectory(folder.resolve("further"));
        var further = new CommandLineLab(own);
        var address = further.address(0);
        further.script("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=class -addext subjectAltName=IP:" + address
                + " -keyout key.pem -out cert.pem");
        try (var host = new ClassHost(folder, SERVE);
                var secure = HttpClient.newBuilder()
                        .sslContext(new TlsFiles("", "", own.resolve("cert.pem").toString())
                                .read()
                                .context())
                        .build()) {
            var code = host.link().getFragment().replace("code=", "");
            var server = further.start(
                    "room host " + HOST + " --listen " + address + " --cert cert.pem --key key.pem --code " + code);
            try {
                var link = "https://" + address + ":7381/#code=" + code;
                further.awaitOutput(link);
                assertThat(join(secure, URI.create(link), "Ada").type("labctl room help Why?"))
                        .contains("Your hand is up");
                assertThat(host.terminal().succeed("room show")).contains("Ada", "Why?");
            } finally {
                server.destroy();
                further.finish(server);
            }
        }
    }
}
