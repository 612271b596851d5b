package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.fixture.FakeLabFixture;

class NodeSettingsTest extends FakeLabFixture {

    private static final String NOTES = "# for the slow link\n\nexport ETCD_ELECTION_TIMEOUT='5000' # was 1000\n";

    private String readFile() {
        var file = driver.location(node(1)).conf().toString();
        return driver.shell(node(1)).run(ShellCommand.of("cat", file)).out();
    }

    private void writeFile(String text) {
        driver.shell(node(1)).write(driver.location(node(1)).conf(), text);
    }

    @Test
    void aResetLeavesAllOtherLinesAsTheyAre() throws Exception {
        up(1);
        var text = NOTES + readFile();
        writeFile("ETCD_HEARTBEAT_INTERVAL=1\n" + text + "ETCD_HEARTBEAT_INTERVAL=2");
        var settings = lab.settings(node(1));

        settings.reset(settings.readEdits().stream()
                .filter(it -> it.flag().equals("heartbeat-interval"))
                .toList());

        assertThat(readFile()).isEqualTo(text);
    }

    @Test
    void aChangedValueKeepsItsPlaceAndANewOneComesLast() throws Exception {
        up(1);
        writeFile("ETCD_NAME=old # mine\n" + NOTES.strip());

        edit(1, "ETCD_NAME", "new");
        edit(1, "ETCD_LOG_LEVEL", "debug");

        assertThat(readFile()).isEqualTo("ETCD_NAME=\"new\" # mine\n" + NOTES + "ETCD_LOG_LEVEL=\"debug\"\n");
    }
}
