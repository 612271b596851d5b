package turtlelab.etcdctl.architecture;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.common.architecture.LayeringRules;
import turtlelab.common.architecture.PackageLayers;

/** The allowed dependencies between the etcdctl packages. */
class ArchitectureTest implements LayeringRules {

    private static final PackageLayers LAYERS = PackageLayers.of(
            "turtlelab.etcdctl.",
            List.of("v2", "v3"),
            List.of("display", "process", "context", "http"),
            List.of("client", "flag", "format"));

    @Override
    public PackageLayers layers() {
        return LAYERS;
    }

    @Test
    void version2SpeaksHttpAlone() {
        LAYERS.only(List.of("v3", "display", "client"), "turtlelab.api..", "io.grpc..")
                .check(LAYERS.classes());
    }
}
