package turtlelab.system.rules;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.action.CommandConsole;
import turtlelab.classroom.command.CommandInterpreter;
import turtlelab.classroom.command.LessonScope;
import turtlelab.classroom.host.SeatDirectory;
import turtlelab.classroom.lesson.run.CapturingInvoker;
import turtlelab.classroom.lesson.run.ExerciseEnvironment;
import turtlelab.common.client.LivenessProbe;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.exec.Shell;
import turtlelab.labctl.fault.FaultInjector;
import turtlelab.labctl.fault.MachineReset;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.NodeData;
import turtlelab.labctl.lab.status.LabStatus;

/** Tests that labctl and the step library go through the core. */
class CoreRulesTest {
    private static final String[] CORE = {
        "turtlelab.labctl.provider..", "turtlelab.labctl.fault..", "turtlelab.labctl.lab..", "turtlelab.drivers.."
    };
    private static final String CLI = "turtlelab.labctl.cli..";

    private static final List<Path> FOLDERS = Stream.of(
                    "features", "labctl", "labctl/core", "labctl/drivers", "labctl/checker", "labctl/classroom")
            .map(it -> Path.of("..", it, "target/classes/turtlelab"))
            .toList();
    private static final JavaClasses CLASSES = new ClassFileImporter().importPaths(FOLDERS);

    @Test
    void actionsAndInjectorsComeOnlyFromTheProvider() {
        var changing = resideInAnyPackage("turtlelab.labctl.lab.action", "turtlelab.labctl.fault.action")
                .or(belongToAnyOf(FaultInjector.class, MachineReset.class, LivenessProbe.class));
        noClasses()
                .that()
                .resideOutsideOfPackages(CORE)
                .should()
                .callConstructorWhere(
                        describe("it makes an action or an injector", it -> changing.test(it.getTargetOwner())))
                .check(CLASSES);
    }

    /** The forbidden methods are found by following calls, so a new method of {@code LiveLab} needs no entry here. */
    @Test
    void onlyTheProviderChangesANode() {
        var accesses = CLASSES.stream()
                .flatMap(it -> it.getAccessesFromSelf().stream())
                .toList();
        var changing = new HashSet<String>();
        accesses.stream()
                .filter(CoreRulesTest::changesANodeDirectly)
                .forEach(it -> changing.add(it.getTarget().getFullName()));
        var belowTheProvider = resideInAnyPackage("turtlelab.labctl.lab", "turtlelab.labctl.cert");
        var inner = accesses.stream()
                .filter(it -> belowTheProvider.test(it.getOriginOwner()))
                .toList();
        for (int known = 0; known < changing.size(); ) {
            known = changing.size();
            for (var access : inner) {
                if (changing.contains(access.getTarget().getFullName())) {
                    changing.add(access.getOrigin().getFullName());
                }
            }
        }

        assertThat(String.join(" ", changing)).contains("LiveLab.wipe", "LiveLab.reconfigure", "LiveLab.launch");
        var core = resideInAnyPackage(CORE).or(belowTheProvider);
        assertThat(accesses)
                .filteredOn(it -> !core.test(it.getOriginOwner())
                        && changing.contains(it.getTarget().getFullName()))
                .extracting(JavaAccess::getDescription)
                .isEmpty();
    }

    private static boolean changesANodeDirectly(JavaAccess<?> access) {
        var owner = access.getTargetOwner();
        return switch (access.getName()) {
            case "create", "destroy", "launch", "signal" -> owner.isAssignableTo(Driver.class);
            case "write", "upload" -> owner.isAssignableTo(Shell.class);
            case "delete", "setAside", "moveIn", "moveWalToItsDirectory" -> owner.isEquivalentTo(NodeData.class);
            default -> false;
        };
    }

    /** No rule can see what a script does, so a node's shell is left to the classes that read, and to the user. */
    @Test
    void onlyReadersGetTheShellOfANode() {
        noClasses()
                .that()
                .resideOutsideOfPackages(CORE)
                .and()
                .resideOutsideOfPackages("turtlelab.labctl.cert", "turtlelab.labctl.doctor..")
                .and()
                .haveNameNotMatching(".*[.](ExecCommand|LogsCommand|InspectorConnection)")
                .should()
                .accessTargetWhere(describe(
                        "it opens a node's shell",
                        it -> it.getName().equals("shell")
                                && it.getTargetOwner().isAssignableTo(Driver.class)))
                .check(CLASSES);
    }

    @Test
    void onlyTheProbeMakesSnapshots() {
        noClasses()
                .that()
                .resideOutsideOfPackage("turtlelab.labctl.lab.status")
                .should()
                .callConstructorWhere(describe(
                        "it makes a LabStatus", it -> it.getTargetOwner().isEquivalentTo(LabStatus.class)))
                .check(CLASSES);
    }

    @Test
    void onlyEntryPointsDependOnTheCommandLine() {
        noClasses()
                .that()
                .resideOutsideOfPackage(CLI)
                .and(describe(
                        "have no main method",
                        it -> it.tryGetMethod("main", String[].class).isEmpty()))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(CLI, "picocli..")
                .check(CLASSES);
    }

    @Test
    void theHostedServerAndTheCommandBoxAreTeachingCode() {
        noClasses()
                .that()
                .implement(SeatDirectory.class)
                .or()
                .implement(CommandConsole.class)
                .should()
                .resideOutsideOfPackage("turtlelab.classroom..")
                .check(CLASSES);
    }

    @Test
    void theHostedServerRunsCommandsOnlyInTheCommandBox() {
        noClasses()
                .that()
                .resideInAPackage("turtlelab.classroom.seat")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(
                        CommandInterpreter.class, CapturingInvoker.class, ExerciseEnvironment.CommandResult.class)
                .check(CLASSES);
    }

    @Test
    void onlyTheAllowListDecidesWhichFilesACommandMayName() {
        noClasses()
                .that()
                .resideOutsideOfPackage("turtlelab.classroom.command")
                .should()
                .callMethodWhere(describe(
                        "it checks a file for another class",
                        it -> it.getTargetOwner().isEquivalentTo(LessonScope.class)
                                && !it.getOriginOwner().equals(it.getTargetOwner())
                                && it.getName().matches("checkFile|checkCertificate")))
                .check(CLASSES);
    }

    @Test
    void aConfigurationIsNotCalledALab() {
        noMethods()
                .that()
                .haveRawReturnType(LabSpec.class)
                .should()
                .haveName("lab")
                .check(CLASSES);
    }

    @Test
    void backgroundProcessesAreKilledThroughTheirDriver() {
        noClasses()
                .that()
                .resideInAnyPackage("turtlelab.labctl..", "turtlelab.classroom..")
                .should()
                .callMethod(ProcessHandle.class, "destroyForcibly")
                .check(CLASSES);
    }

    /** ArchUnit does not see string constants, so this rule reads the class files. */
    @Test
    void onlyTheCommonClientSpellsGatewayPaths() throws IOException {
        for (var type : CLASSES) {
            var file = Path.of(type.getSource().orElseThrow().getUri());
            assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)
                            .replace("turtlelab/etcdctl/v3/", "")
                            .contains("/v3/"))
                    .as("%s spells a path of the gateway", type.getName())
                    .isFalse();
        }
    }
}
