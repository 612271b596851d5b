package turtlelab.classroom.architecture;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.common.architecture.LayeringRules;
import turtlelab.common.architecture.PackageLayers;

/** The allowed dependencies between the classroom's packages. */
class ArchitectureTest implements LayeringRules {
    private static final PackageLayers LAYERS = PackageLayers.of(
            "turtlelab.classroom.",
            List.of("host"),
            List.of("page", "room"),
            List.of("web", "lesson", "journal"),
            List.of("incident"),
            List.of("state", "action"),
            List.of("event", "command"));

    @Override
    public PackageLayers layers() {
        return LAYERS;
    }

    @Test
    void onlyPagesKnowTheirServer() {
        LAYERS.only(List.of("host", "page", "room", "web"), "io.javalin..", "org.eclipse.jetty..")
                .check(LAYERS.classes());
    }
}
