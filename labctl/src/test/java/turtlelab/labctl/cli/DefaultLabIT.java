package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.UsesFixedAddresses;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;

/** Tests of a lab without a {@code lab.yaml}, and of creating that file. */
@UsesFixedAddresses
class DefaultLabIT {

    @TempDir
    Path folder;

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    private LabctlRun labctl(String... args) {
        return labctlIn(folder, args);
    }

    private LabctlRun labctlIn(Path here, String... args) {
        return LabctlRun.labctl(here, driver, args);
    }

    @Test
    void upCreatesTheDefaultLabAndSaysSoFirst() {
        driver.placeless.add("turtle3"); // keeps the default addresses free
        var up = labctl("up", "--engine", "etcd");
        assertThat(up.err()).startsWith("No lab.yaml here: ").contains("labctl init");
        assertThat(labctl("config", "turtle3").out()).contains("127.0.0.4").contains("turtle3=");
    }

    @Test
    void aFileThatWasNamedMustBeThere() {
        var up = labctl("up", "--lab", folder.resolve("mine.yaml").toString());
        assertThat(up.exitCode()).isEqualTo(1);
        assertThat(up.err()).startsWith("labctl: there is no " + folder.resolve("mine.yaml"));
    }

    @Test
    void aLabIsFoundFromTheFoldersBelowItAndByItsFolder() throws IOException {
        var below = Files.createDirectories(folder.resolve("lab/a/b"));
        var other = Files.createDirectory(folder.resolve("other"));
        new LabFolder(folder.resolve("lab/.lab")).record(TestLabs.threeTurtles());
        assertThat(labctlIn(below, "config", "turtle1").out()).contains("127.0.0.12");
        assertThat(labctlIn(other, "config", "turtle1").out()).doesNotContain("127.0.0.12");
        assertThat(labctlIn(other, "config", "turtle1", "--lab", "%s/lab".formatted(folder))
                        .out())
                .contains("127.0.0.12");
        assertThat(labctlIn(other, "status").err())
                .startsWith("labctl: no lab exists in " + other + ": run `labctl up`, or go to");
    }

    @Test
    void aFileOfAnotherNameIsNotPassedOver() throws IOException {
        Files.writeString(folder.resolve("lab.yaml.txt"), "nodes: 5");
        var up = labctl("up");
        assertThat(up.exitCode()).isEqualTo(1);
        assertThat(up.err()).contains("lab.yaml.txt is not read", "rename it");
        assertThat(driver.acts).isEmpty();
    }

    @Test
    void initWritesAFileAndNeverOverwritesOne() throws IOException {
        var file = folder.resolve("lab.yaml");
        assertThat(labctl("init", "--nodes", "5").out()).startsWith(file + " is written");
        assertThat(LabFile.read(file)).isEqualTo(LabFile.defaults().withNodes(5));
        var text = Files.readString(file);
        var again = labctl("init");
        assertThat(again.exitCode()).isEqualTo(2);
        assertThat(again.err()).startsWith("labctl: there is a " + file + " already");
        assertThat(file).hasContent(text);
    }

    @Test
    void initLeavesAnExistingLabAlone() throws IOException {
        new LabFolder(folder.resolve(".lab")).record(TestLabs.threeTurtles());
        assertThat(labctl("init").out()).contains("after `labctl down`");
        assertThat(labctl("config", "turtle1").out()).contains("127.0.0.12");
    }
}
