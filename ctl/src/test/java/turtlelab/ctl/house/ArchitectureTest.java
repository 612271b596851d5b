package turtlelab.ctl.house;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.join.house.PackageLayers;
import turtlelab.join.house.LayeringRules;

/**
 * The allowed dependencies between the etcdctl packages.
 */
class ArchitectureTest implements LayeringRules {

    private static final PackageLayers LAYERS =
            PackageLayers.of(
                    "turtlelab.ctl.",
                    List.of("v2", "v3"),
                    List.of("display", "process", "setting", "wire"),
                    List.of("client", "flag", "print"));

    @Override
    public PackageLayers layers() {
        return LAYERS;
    }

    @Test
    void version2SpeaksHttpAlone() {
        LAYERS.only(List.of("v3", "display", "client"), "io.etcd..", "io.grpc..")
                .check(LAYERS.classes());
    }
}
