package turtlelab.ctl.house;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.join.house.Layers;
import turtlelab.join.house.TopDown;

/**
 * The allowed dependencies between the etcdctl packages.
 */
class ArchitectureTest implements TopDown {

    private static final Layers LAYERS =
            Layers.of(
                    "turtlelab.ctl.",
                    List.of("v2", "v3"),
                    List.of("display", "process", "setting", "wire"),
                    List.of("client", "flag", "print"));

    @Override
    public Layers layers() {
        return LAYERS;
    }

    @Test
    void version2SpeaksHttpAlone() {
        LAYERS.only(List.of("v3", "display", "client"), "io.etcd..", "io.grpc..")
                .check(LAYERS.classes());
    }
}
