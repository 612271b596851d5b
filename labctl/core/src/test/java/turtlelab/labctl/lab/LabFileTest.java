package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;

class LabFileTest {

    private static final String NODES = """
            nodes:
              - { name: turtle1, local: 127.0.0.12, vm: 10.0.0.2 }
              - { name: turtle2, local: 127.0.0.13, vm: 10.0.0.3 }
            """;

    @Test
    void omittedKeysHaveDefaults() {
        var lab = LabFile.parse("lab.yaml", NODES);
        assertThat(lab.driver()).isEqualTo("local");
        assertThat(lab.engine()).isEqualTo(Engine.TURTLED);
        assertThat(lab.ports()).isEqualTo(new Ports(2379, 2380));
        assertThat(lab.nodes().getLast()).isEqualTo(new NodeSpec("turtle2", "127.0.0.13", "10.0.0.3"));
    }

    @Test
    void theProjectsOwnFileDescribesThreeTurtles() {
        var lab = LabFile.read(ProgramLocator.home().orElseThrow().resolve(LabFile.NAME));
        assertThat(lab).isEqualTo(LabFile.defaults());
        assertThat(lab.nodes()).extracting(NodeSpec::vm).containsExactly("10.0.0.2", "10.0.0.3", "10.0.0.4");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    engin: etcd                        | lab.yaml:1: unknown key 'engin'; did
                    engine: zookeeper                  | lab.yaml:1: engine: 'zookeeper' is not
                    ports: { client: 70000, peer: 1 }  | lab.yaml:1: ports: client port 70000
                    ports: { client: x, peer: 1 }      | lab.yaml:1: ports.client: 'x' is not valid
                    ports: { client: 80, peer: 80 }    | lab.yaml:1: ports: client and peer port
                    engine: { a: b }                   | lab.yaml:1: engine: use a single value
                    ports: 2379                        | lab.yaml:1: ports: use keys with values
                    heap: lots                         | lab.yaml:1: heap: 'lots' is not a size
                    driver: [                          | lab.yaml:
                    """)
    void anErrorIsReportedWithItsLineAndKey(String line, String message) {
        assertThatThrownBy(() -> LabFile.parse("lab.yaml", line + "\n" + NODES))
                .isInstanceOf(LabException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void aFileMayBeAsShortAsANumberOfNodes() {
        assertThat(LabFile.parse("lab.yaml", "nodes: 5"))
                .isEqualTo(LabFile.defaults().withNodes(5));
        assertThat(LabFile.parse("lab.yaml", "nodes: [athens, berlin]").nodes())
                .containsExactly(
                        new NodeSpec("athens", "127.0.0.2", "10.0.0.2"),
                        new NodeSpec("berlin", "127.0.0.3", "10.0.0.3"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# nothing yet\n", "---\n", "driver:\n", "nodes: [{}, {}, {}]"})
    void anEmptyFileDescribesTheDefaultLab(String text) {
        assertThat(LabFile.parse("lab.yaml", text)).isEqualTo(LabFile.defaults());
    }

    @Test
    void aNodeNeedsOnlyItsNonDefaultKeys() {
        var text = "nodes:\n  - { local: 127.0.1.2 }\n  - name: b\n    vm: 10.1.0.9\n  - c\n";
        assertThat(LabFile.parse("lab.yaml", text).nodes())
                .containsExactly(
                        new NodeSpec("turtle1", "127.0.1.2", "10.0.0.2"),
                        new NodeSpec("b", "127.0.1.3", "10.1.0.9"),
                        new NodeSpec("c", "127.0.1.4", "10.1.0.10"));
    }

    @Test
    void nodesOnTheLastAddressesCanStillBeNamed() {
        var text = NODES.replace("127.0.0.12", "127.0.0.254");
        assertThat(LabFile.parse("lab.yaml", text).nodes()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes: many", "nodes: a, b, c", "nodes: 0", "nodes: 300"})
    void anInvalidNodeCountListsTheValidOnes(String text) {
        assertThatThrownBy(() -> LabFile.parse("lab.yaml", text))
                .hasMessageStartingWith("lab.yaml:1: nodes: '" + text.substring(7) + "' is not valid")
                .hasMessageContaining("[a, b, c]");
    }

    @Test
    void onePortMayBeLeftOut() {
        assertThat(LabFile.parse("lab.yaml", "ports: { client: 4001 }").ports()).isEqualTo(new Ports(4001, 2380));
    }

    @Test
    void valuesStayAsTheyWereTyped() {
        assertThat(LabFile.parse("lab.yaml", "token: 1.10").token()).isEqualTo("1.10");
        assertThat(LabFile.parse("lab.yaml", "token: “my lab”").token()).isEqualTo("my lab");
    }

    @Test
    void anUnknownNodeKeyIsReportedWithItsLine() {
        var odd = NODES.replace("vm: 10.0.0.3", "vm: 10.0.0.3, driver: netns");
        assertThatThrownBy(() -> LabFile.parse("lab.yaml", odd))
                .hasMessageStartingWith("lab.yaml:3: unknown key 'nodes[1].driver'; known here:");
    }

    @Test
    void anInvalidNodeIsReportedWithItsLine() {
        assertThatThrownBy(() -> LabFile.parse("lab.yaml", NODES.replace("127.0.0.13", "127.0.0")))
                .hasMessageStartingWith("lab.yaml:3: nodes[1]: node turtle2: '127.0.0' is not");
    }

    @Test
    void twoNodesOfOneNameAreRefused() {
        assertThatThrownBy(() -> LabFile.parse("lab.yaml", NODES.replace("turtle2", "turtle1")))
                .hasMessageContaining("two nodes have the name 'turtle1'");
    }

    @Test
    void twoNodesOfOneAddressAreRefused() {
        assertThatThrownBy(() -> LabFile.parse("lab.yaml", NODES.replace("10.0.0.3", "10.0.0.2")))
                .hasMessageContaining("two nodes have the vm address '10.0.0.2'");
        assertThatThrownBy(() -> LabFile.parse("lab.yaml", NODES.replace("127.0.0.13", "127.0.0.12")))
                .hasMessageContaining("two nodes have the local address '127.0.0.12'");
    }

    @Test
    void aMissingFileSaysHowToNameOne() {
        assertThatThrownBy(() -> LabFile.read(Path.of("/nowhere/lab.yaml"))).hasMessageContaining("--lab FILE");
    }

    @Test
    void aNewFileDescribesTheDefaultLabAndSoDoesEachOfItsComments() {
        var text = LabFileTemplate.text(3);
        var others = text.substring(0, text.indexOf("#nodes:")).replaceAll("(?m)^#(?=[a-z])", "");
        assertThat(others).contains("\ndriver: local\n", "\nports: {", "\ntoken: ");
        assertThat(LabFile.parse("lab.yaml", text)).isEqualTo(LabFile.defaults());
        assertThat(LabFile.parse("lab.yaml", others)).isEqualTo(LabFile.defaults());
        var addresses = text.substring(text.indexOf("#nodes:")).replaceAll("(?m)^#", "");
        assertThat(LabFile.parse("lab.yaml", addresses).names()).isEqualTo("turtle1, turtle2, turtle3");
    }
}
