package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.drivers.exec.FileTree;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.BootstrapConfig;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeConf;

/** Tests of which lab labctl uses in a folder where {@code vagrant up} has run. */
class VagrantAdoptionTest {

    @TempDir
    Path folder;

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    @BeforeEach
    void vagrantUp() throws IOException {
        TestLabs.writeFile(folder, TestLabs.nodes(3));
        var machine = Files.createDirectories(folder.resolve(".vagrant/machines/turtle1/virtualbox"));
        Files.writeString(machine.resolve("id"), "1");
        Files.writeString(folder.resolve(".vagrant/turtlelab.json"), "{\"TURTLES\":\"5\",\"LAB_NET\":\"192.168.57\"}");
        driver.findsNodes = true;
    }

    private LabctlRun labctl(String... args) {
        return LabctlRun.labctl(folder, driver, args);
    }

    private LabFolder state() {
        return new LabFolder(folder.resolve(".lab"));
    }

    @Test
    void machinesAreTakenOverWithTheVariablesOfTheirCreation() {
        labctl("status");
        var lab = state().recorded().orElseThrow();
        assertThat(lab.driver()).isEqualTo("vagrant");
        assertThat(lab.node("turtle5").vm()).isEqualTo("192.168.57.6");
    }

    @Test
    void machinesOfAnotherVagrantfileAreNotTakenOver() throws IOException {
        Files.delete(folder.resolve(".vagrant/turtlelab.json"));
        labctl("status");
        assertThat(state().recorded().orElseThrow().driver()).isEqualTo("recording");
    }

    @Test
    void noOtherLabIsCreatedInTheirPlace() {
        var up = labctl("up", "--driver", "local");
        assertThat(up.exitCode()).isEqualTo(2);
        assertThat(up.err()).contains("has Vagrant machines", "labctl start");
        assertThat(driver.acts).isEmpty();
    }

    @Test
    void downOfALocalLabSaysThatMachinesRemain() {
        state().record(TestLabs.threeTurtles());
        assertThat(labctl("down").err()).containsOnlyOnce("also has Vagrant machines");
    }

    @Test
    void underVirtualBoxNodesListenOnTheNatAddressAndAreDialedOnLoopback() {
        var live = LiveLab.on(LabFile.defaults().withDriver("vagrant").onNetwork("10.232.7"), state());
        var conf = NodeConf.of(live.spec(), live.driver(), live.spec().node("turtle1"), BootstrapConfig.joining(""));
        assertThat(conf.settings())
                .containsEntry("ETCD_LISTEN_PEER_URLS", "http://10.232.7.2:2380,http://10.0.2.15:2380")
                .containsEntry("ETCD_ADVERTISE_CLIENT_URLS", "http://10.232.7.2:2379");
        assertThat(live.route("http://10.232.7.2:2379")).isEqualTo("http://127.0.0.1:23792");
        assertThat(live.route("http://10.232.7.9:2379")).isEqualTo("http://10.232.7.9:2379");
    }

    @Test
    void aBoxWithUrlAndChecksumSurvivesTheRecord() throws IOException {
        var file = folder.resolve("lab.yaml");
        Files.writeString(file, "box: { url: my.box, sha256: %s }".formatted("ab".repeat(32)));
        labctl("status");
        assertThat(state().recorded().orElseThrow().box())
                .hasToString("my.box")
                .isEqualTo(LabFile.read(file).box());
        Files.writeString(file, "box: { name: my/box, url: catalog.json }");
        assertThat(LabFile.read(file).box()).hasToString("catalog.json");
        Files.writeString(file, "box: { url: my.box, sha256: abc }");
        assertThatThrownBy(() -> LabFile.read(file)).hasMessageContaining(":1: box: use a name");
    }

    @Test
    void initLeavesAnExistingVagrantfileAlone() throws IOException {
        Files.delete(folder.resolve("lab.yaml"));
        Files.writeString(folder.resolve("Vagrantfile"), "mine");
        assertThat(labctl("init", "--driver", "vagrant").exitCode()).isEqualTo(2);
        assertThat(folder.resolve("Vagrantfile")).hasContent("mine");
        assertThat(folder.resolve("lab.yaml")).doesNotExist();
    }

    @Test
    void emulatedMachinesGetALongerElectionTimeout() {
        LabctlRun.labctl(folder, driver, Map.of("LAB_ACCELERATION", "none"), "status");
        assertThat(state().recorded().orElseThrow().settings()).hasToString("election-timeout=5000");
    }

    @Test
    void aLabEndsWhenAnEarlierVagrantfileHasDestroyedItsMachines() throws Exception {
        labctl("status");
        FileTree.remove(folder.resolve(".vagrant/machines"));
        driver.findsNodes = false;

        assertThat(labctl("status").err()).contains("no lab exists");
        assertThat(folder.resolve(".vagrant/turtlelab.json")).doesNotExist();
    }

    @Test
    void aLabThatWaitsForItsFirstMachineStays() throws Exception {
        labctl("status");
        FileTree.remove(folder.resolve(".vagrant/machines"));
        Files.writeString(folder.resolve(".vagrant/turtlelab.json"), "{\"creating\":\"yes\"}");
        driver.findsNodes = false;
        labctl("status");

        assertThat(state().isRecorded()).isTrue();
    }

    @Test
    void insideAMachineLabctlDescribesTheNodeAndCreatesNothing() throws Exception {
        FileTree.remove(folder.resolve(".vagrant"));
        Files.delete(folder.resolve("lab.yaml"));
        var exercises = List.of("lesson start first-cluster", "incident start no-space");
        var commands = Stream.concat(Stream.of("start", "status", "logs", "doctor", "up", "down"), exercises.stream());
        for (var command : commands.toList()) {
            var variables = Map.of("TURTLE_MACHINE_NOTE", "This is turtle1");
            var run = LabctlRun.labctl(folder, driver, variables, command.split(" ", -1));
            assertThat(run.err())
                    .as(command)
                    .contains("on the host", "This is turtle1")
                    .doesNotContain("labctl up", "cannot remove");
        }
        assertThat(driver.acts).isEmpty();
    }
}
