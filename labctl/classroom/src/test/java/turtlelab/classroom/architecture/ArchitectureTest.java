package turtlelab.classroom.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.common.architecture.LayeringRules;
import turtlelab.common.architecture.PackageLayers;

/** The allowed dependencies between the classroom's packages. */
class ArchitectureTest implements LayeringRules {
    private static final PackageLayers LAYERS = PackageLayers.of(
            "turtlelab.classroom.",
            List.of("seat"),
            List.of("agenda", "view"),
            List.of("console"),
            List.of("incident.run"),
            List.of("lesson.run"),
            List.of("lesson.observe"),
            List.of("store"),
            List.of("incident.canary", "lesson.engine"),
            List.of("host"),
            List.of("page", "room"),
            List.of("web", "lesson", "journal", "slowmotion"),
            List.of("incident"),
            List.of("state", "action"),
            List.of("event", "command", "metrics"));

    @Override
    public PackageLayers layers() {
        return LAYERS;
    }

    /** The layers divide some top-level packages, so the cycles are looked for between single packages. */
    @Test
    @Override
    public void packagesHaveNoCycles() {
        slices().matching("turtlelab.classroom.(**)").should().beFreeOfCycles().check(LAYERS.classes());
    }

    @Test
    void noClassUsesGrpcItself() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.grpc..", "turtlelab.api..")
                .check(LAYERS.classes());
    }

    @Test
    void onlyPagesKnowTheirServer() {
        LAYERS.only(List.of("host", "page", "room", "web"), "io.javalin..", "org.eclipse.jetty..")
                .check(LAYERS.classes());
    }

    @Test
    void theDecisionsUseNoLabFileOrClock() {
        var decisions = resideInAPackage("..lesson.engine")
                .or(nameMatching(".*\\.(RepairVerdict|IncidentScore|SeatPolicy)(\\$.*)?"));
        var values = resideInAnyPackage(
                        "java.lang..",
                        "java.util..",
                        "..classroom.command",
                        "..classroom.event",
                        "..classroom.incident",
                        "..classroom.lesson",
                        "..lesson.check",
                        "..lesson.engine",
                        "org.jspecify..")
                .or(nameMatching(".*\\.(Duration|LabException|Printable|Move|MessageSelector|NodeSummary)(\\$.*)?"))
                .or(decisions);

        classes().that(decisions).should().onlyDependOnClassesThat(values).check(LAYERS.classes());
        noClasses()
                .that(decisions)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(System.class, Thread.class)
                .check(LAYERS.classes());
    }
}
