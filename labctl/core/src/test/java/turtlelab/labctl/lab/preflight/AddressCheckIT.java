package turtlelab.labctl.lab.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.fixture.UsesFixedAddresses;
import turtlelab.drivers.docker.DockerDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;

/** Tests of the check for containers that publish their ports. */
@UsesFixedAddresses
class AddressCheckIT {
    private static final LoopbackAddresses MAC = new LoopbackAddresses(true, "127.0.0.1"::equals);

    @TempDir
    Path folder;

    private final TestNetwork network = TestNetwork.allocate();

    /** The problems of a lab of stopped containers, whose record ends with these lines. */
    private List<Diagnostic> problems(String... lines) throws IOException {
        var docker = Files.writeString(folder.resolve("docker"), "#!/bin/sh\n[ $1 = ps ]\n");
        assertThat(docker.toFile().setExecutable(true)).isTrue();
        var state = new LabFolder(Files.createDirectories(folder.resolve(".lab")));
        var record = new ArrayList<>(List.of("lab12345678", docker.toString(), "user me"));
        record.addAll(List.of(lines));
        Files.write(state.path().resolve("containers"), record);
        var lab = new LiveLab(
                TestLabs.threeTurtles(network).withDriver(DockerDriver.NAME),
                state,
                new DockerDriver(state.path()),
                TestLabs.surroundings(folder));
        return new AddressCheck(lab, MAC)
                .findings(lab.spec().nodes()).stream()
                        .filter(Diagnostic::isProblem)
                        .toList();
    }

    @Test
    void aPublishedPortInUseIsReportedWithItsHolder() throws IOException {
        try (var _ = new ServerSocket(31003, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            assertThat(problems("APART", "31000 2380"))
                    .singleElement()
                    .extracting(Diagnostic::what)
                    .asString()
                    .startsWith("turtle2: 127.0.0.1:31003 is held by process");
        }
    }

    @Test
    void aLabOfAnEarlierReleaseGetsTheCommandThatAddsItsAliases() throws IOException {
        assertThat(problems("APART"))
                .singleElement()
                .extracting(Diagnostic::fix)
                .asString()
                .contains("for a in 2 3 4; do ifconfig lo0 alias " + network.prefix() + ".$a");
    }

    @Test
    void containersThatAreReachedDirectlyNeedNothingOfTheHost() throws IOException {
        assertThat(problems("DIRECT")).isEmpty();
    }
}
