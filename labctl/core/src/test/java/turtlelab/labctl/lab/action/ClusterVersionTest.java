package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.base.EtcdVersion;

class ClusterVersionTest {
    @ParameterizedTest
    @CsvSource({
        "4, 5, possible",
        "5, 6, possible",
        "6, 6, possible",
        "6, 7, possible",
        "9, 10, possible",
        "10, 9, downgrade enable 3.9",
        "5, 7, restart --binary etcd@3.6",
        "5, 4, restore a snapshot",
        "6, 5, downgrade enable 3.5",
        "7, 5, downgrade enable 3.6"
    })
    void aStepThatEtcdCannotTakeNamesTheProcedure(int cluster, int next, String expected) {
        var program = new EtcdVersion(3, next, 1);
        assertThat(ClusterVersion.findObstacle(new EtcdVersion(3, cluster, 0), program)
                        .orElse("possible"))
                .contains(expected);
    }
}
