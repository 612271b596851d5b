package turtlelab.node.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameStartingWith;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import turtlelab.common.architecture.LayeringRules;
import turtlelab.common.architecture.PackageLayers;

/** Tests the dependency rules between the node's packages. */
class ArchitectureTest implements LayeringRules {

    private static final String NODE = "turtlelab.node.";

    private static final PackageLayers LAYERS = PackageLayers.of(
            NODE,
            List.of("app"),
            List.of("http", "labcontrol"),
            List.of("grpc"),
            List.of("listener"),
            List.of("transport"),
            List.of("discovery", "tls"),
            List.of("member", "lease", "watch", "auth", "maintenance", "auto", "snapshot"),
            List.of("replica"),
            List.of("state", "consensus"),
            List.of("storage", "bolt"),
            List.of("base"));

    private static final JavaClasses CLASSES = LAYERS.classes();

    @Override
    public PackageLayers layers() {
        return LAYERS;
    }

    @Test
    void theStateUsesNoClockOrRandomness() {
        noClasses()
                .that()
                .resideInAPackage(NODE + "state..")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(
                        java.time.Clock.class,
                        java.time.InstantSource.class,
                        Random.class,
                        RandomGenerator.class,
                        java.util.SplittableRandom.class)
                .orShould()
                .callMethod(java.time.Instant.class, "now")
                .allowEmptyShould(true)
                .check(CLASSES);
    }

    @Test
    void theStateAndRaftCoreUseNoLibraryFileOrThread() {
        noClasses()
                .that()
                .resideInAnyPackage(NODE + "state..", NODE + "consensus.raft..")
                .should()
                .dependOnClassesThat()
                .resideOutsideOfPackages("turtlelab..", "java..", "org.jspecify..")
                .orShould()
                .dependOnClassesThat()
                .resideInAnyPackage("java.net..", "java.nio.file..", "java.nio.channels..")
                .orShould()
                .dependOnClassesThat(startOrAwaitThreads())
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(Thread.class, java.io.File.class)
                .check(CLASSES);
    }

    @Test
    void onlyStorageKnowsH2() {
        LAYERS.only(List.of("storage"), "org.h2..").check(CLASSES);
    }

    @Test
    void onlyTheHttpSidesKnowJavalinAndJetty() {
        LAYERS.only(List.of("http", "transport", "listener"), "io.javalin..", "org.eclipse.jetty..")
                .check(CLASSES);
    }

    @Test
    void onlyTheClientPortAndSnapshotsKnowEtcdsMessages() {
        LAYERS.only(List.of("grpc", "http", "snapshot"), "turtlelab.api..").check(CLASSES);
    }

    @Test
    void aLibraryUsedByTheWrongPackageIsFound() {
        assertThat(LAYERS.only(List.of("storage"), NODE + "base..")
                        .evaluate(CLASSES)
                        .hasViolation())
                .isTrue();
    }

    /** A map that readers may look at while the apply thread writes it does neither. */
    private static DescribedPredicate<JavaClass> startOrAwaitThreads() {
        return resideInAPackage("java.util.concurrent..")
                .and(not(simpleNameStartingWith("Concurrent")))
                .as("start or await threads");
    }
}
