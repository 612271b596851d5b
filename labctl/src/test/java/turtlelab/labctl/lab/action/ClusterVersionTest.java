package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.labctl.lab.EtcdBinary;

class ClusterVersionTest {
    @ParameterizedTest
    @CsvSource({
        "4, 5, possible",
        "5, 6, possible",
        "6, 6, possible",
        "6, 7, possible",
        "5, 7, restart --binary etcd@3.6",
        "5, 4, restore a snapshot",
        "6, 5, downgrade enable 3.5",
        "7, 5, downgrade enable 3.6"
    })
    void aStepThatEtcdCannotTakeNamesTheProcedure(int cluster, int next, String expected) {
        var program = new EtcdBinary(Path.of("etcd"), "3." + next + ".1", next);
        assertThat(ClusterVersion.findObstacle(cluster, program).orElse("possible"))
                .contains(expected);
    }
}
