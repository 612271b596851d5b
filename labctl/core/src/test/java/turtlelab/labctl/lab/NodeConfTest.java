package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import turtlelab.drivers.Drivers;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;

class NodeConfTest {

    private final LabSpec lab = TestLabs.threeTurtles();
    private final RecordingDriver driver = new RecordingDriver();
    private final NodeConf conf =
            NodeConf.of(lab, driver, lab.node("turtle1"), BootstrapConfig.newCluster(lab, driver));

    /** The nine settings that a static etcd cluster needs. */
    @Test
    void turtle1HasNineSettingsInTheUsualOrder() {
        assertThat(conf.render()).isEqualTo("""
                        ETCD_DATA_DIR="/var/lib/etcd/default.etcd"
                        ETCD_LISTEN_PEER_URLS="http://127.0.0.12:2380"
                        ETCD_LISTEN_CLIENT_URLS="http://127.0.0.12:2379,http://localhost:2379"
                        ETCD_NAME="turtle1"
                        ETCD_INITIAL_ADVERTISE_PEER_URLS="http://127.0.0.12:2380"
                        ETCD_ADVERTISE_CLIENT_URLS="http://127.0.0.12:2379"
                        ETCD_INITIAL_CLUSTER="turtle1=http://127.0.0.12:2380,\
                        turtle2=http://127.0.0.13:2380,turtle3=http://127.0.0.14:2380"
                        ETCD_INITIAL_CLUSTER_TOKEN="etcd-cluster"
                        ETCD_INITIAL_CLUSTER_STATE="new"
                        """);
    }

    /** The project's own lab, on machines: the addresses from 10.0.0.2, and the daemon's own data dir. */
    @Test
    void onMachinesTurtle1HasTheDocumentedAddresses() {
        var own = LabFile.read(ProgramLocator.home().orElseThrow().resolve(LabFile.NAME));
        var machines = Drivers.open("vagrant", Path.of("target"));
        var rendered = NodeConf.of(own, machines, own.node("turtle1"), BootstrapConfig.newCluster(own, machines))
                .render();
        assertThat(rendered).isEqualTo("""
                        ETCD_DATA_DIR="/var/lib/turtled"
                        ETCD_LISTEN_PEER_URLS="http://10.0.0.2:2380"
                        ETCD_LISTEN_CLIENT_URLS="http://10.0.0.2:2379,http://localhost:2379"
                        ETCD_NAME="turtle1"
                        ETCD_INITIAL_ADVERTISE_PEER_URLS="http://10.0.0.2:2380"
                        ETCD_ADVERTISE_CLIENT_URLS="http://10.0.0.2:2379"
                        ETCD_INITIAL_CLUSTER="turtle1=http://10.0.0.2:2380,\
                        turtle2=http://10.0.0.3:2380,turtle3=http://10.0.0.4:2380"
                        ETCD_INITIAL_CLUSTER_TOKEN="etcd-cluster"
                        ETCD_INITIAL_CLUSTER_STATE="new"
                        """);
    }

    @Test
    void aJoiningNodeNamesTheClusterItWasGiven() {
        var joining = NodeConf.of(lab, driver, lab.node("turtle2"), BootstrapConfig.joining("a=http://b:1"));
        assertThat(joining.settings())
                .containsEntry("ETCD_INITIAL_CLUSTER", "a=http://b:1")
                .containsEntry("ETCD_INITIAL_CLUSTER_STATE", "existing");
    }

    @Test
    void whatIsRenderedCanBeReadAlsoBetweenCommentsAndWithoutQuotes() {
        assertThat(NodeConf.parse("# turtle\n\n" + conf.render())).isEqualTo(conf);
        assertThat(NodeConf.parse("ETCD_NAME=turtle1\n").settings()).containsEntry("ETCD_NAME", "turtle1");
    }

    /** For example in the name of a user's directory. */
    @Test
    void valuesMayContainShellMetacharacters() {
        var odd = new NodeConf(Map.of("ETCD_DATA_DIR", "/home/u/5 $ \"a\\b\"/`x`"));
        assertThat(odd.render()).isEqualTo("ETCD_DATA_DIR=\"/home/u/5 \\$ \\\"a\\\\b\\\"/\\`x\\`\"\n");
        assertThat(NodeConf.parse(odd.render())).isEqualTo(odd);
    }

    @Test
    void changingLabSettingsKeepsLinesAddedByHand() {
        var own = NodeConf.parse(conf.render() + "ETCD_MAX_TXN_OPS=7\nETCD_LOG_LEVEL=warn\n");
        var tuned = own.reconfigured(Map.of("ETCD_LOG_LEVEL", "warn"), Map.of("ETCD_METRICS", "basic"));
        assertThat(tuned.settings())
                .containsEntry("ETCD_MAX_TXN_OPS", "7")
                .containsEntry("ETCD_METRICS", "basic")
                .containsEntry("ETCD_INITIAL_CLUSTER_STATE", "new")
                .doesNotContainKey("ETCD_LOG_LEVEL");
    }
}
