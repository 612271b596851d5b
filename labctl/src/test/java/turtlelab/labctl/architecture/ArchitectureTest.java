package turtlelab.labctl.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.common.architecture.LayeringRules;
import turtlelab.common.architecture.PackageLayers;

/** Tests the allowed dependencies between labctl's packages. */
class ArchitectureTest implements LayeringRules {

    private static final PackageLayers LAYERS = PackageLayers.of(
                    "turtlelab.labctl.",
                    List.of("aot"),
                    List.of("cli"),
                    List.of("teach"),
                    List.of("bench", "check", "compare", "doctor", "install", "quorum", "scenario"),
                    List.of("dns", "discovery", "join", "auto"),
                    List.of("provider", "timeline"),
                    List.of("fault"),
                    List.of("lab"),
                    List.of("client", "cert", "tools", "debug"),
                    List.of("setting"),
                    List.of("render"))
            .over("target/classes/turtlelab", "core/target/classes", "classroom/target/classes/turtlelab/labctl");

    @Override
    public PackageLayers layers() {
        return LAYERS;
    }

    @Test
    void theFaultPackagesHaveNoCycles() {
        var faults = LAYERS.classes().that(JavaClass.Predicates.resideInAPackage("turtlelab.labctl.fault.."));

        SlicesRuleDefinition.slices()
                .matching("turtlelab.labctl.(**)")
                .should()
                .beFreeOfCycles()
                .check(faults);
    }

    @Test
    void onlyBenchAndAotTrainingUseGrpc() {
        LAYERS.only(List.of("bench", "aot"), "io.grpc..").check(LAYERS.classes());
    }

    @Test
    void theSchemaIsAlsoUsedToDecodeClientTraffic() {
        LAYERS.only(List.of("bench", "aot", "fault.traffic"), "turtlelab.api..").check(LAYERS.classes());
    }
}
