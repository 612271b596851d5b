package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.drivers.exec.NodePath;
import turtlelab.drivers.machine.SystemdUnit;

class NodePlacementTest {
    private static NodePlacement place(String address, String line) {
        var location = new SystemdUnit(Path.of(".lab")).location(address);
        return NodePlacement.planned(location, Ports.STANDARD).with(NodeConf.parse(line), new NodePath("/home"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.0.0.2   | http://10.0.0.9:2379,http://10.0.0.2:2379 | 10.0.0.2:2379
            10.0.0.2   | http://10.0.0.9:2379                      | 10.0.0.9:2379
            10.0.0.2   | http://0.0.0.0:3379                       | 10.0.0.2:3379
            10.0.0.2   | http://localhost:3379                     | 10.0.0.2:2379
            127.0.0.12 | http://localhost:3379                     | 127.0.0.1:3379
            10.0.0.2   | http://10.0.0.9:99999                     | 10.0.0.2:2379
            10.0.0.2   | http://example.test:2379                  | 10.0.0.2:2379
            """)
    void theAddressIsOneThatTheHostCanReach(String planned, String urls, String address) {
        assertThat(place(planned, "ETCD_LISTEN_CLIENT_URLS=" + urls).client().hostPort())
                .isEqualTo(address);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ETCD_DATA_DIR="/fast/" # moved | /fast/member/wal
            export ETCD_DATA_DIR='/a b'    | /a b/member/wal
            ETCD_DATA_DIR=near             | /home/near/member/wal
            ETCD_NAME=one                  | /home/one.etcd/member/wal
            ETCD_WAL_DIR=/log              | /log
            """)
    void theWalIsWhereTheEnginePutsIt(String line, String wal) {
        assertThat(place("10.0.0.2", line).wal()).hasToString(wal);
    }
}
