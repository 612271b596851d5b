package turtlelab.features;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.BuiltPrograms;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.NeedsProgram;
import turtlelab.features.fixture.CommandLineLab;

/** {@code labctl test} through its launcher, in a folder outside the checkout. */
class LabctlTestIT {
    private static final String MARKUP = "<img src=x onerror=alert(1)>";
    private static final Path JAR = Path.of("target/turtlelab-test.jar").toAbsolutePath();

    /** Serenity skips {@code count}, and has Mockito make up its result. */
    private static final String SCREENPLAY_STEPS = """
            package mine;
            import static net.serenitybdd.screenplay.GivenWhenThen.seeThat;
            import net.serenitybdd.annotations.Step;
            import net.serenitybdd.screenplay.*;
            import net.serenitybdd.screenplay.actors.OnStage;
            public class Steps {
                public static class Pay implements Task {
                    @Step("{0} pays the bill")
                    public <T extends Actor> void performAs(T actor) {
                        actor.remember("paid", 3);
                    }
                }
                public static class Till {
                    @Step
                    public void open() {
                        throw new IllegalStateException("the till is stuck");
                    }
                    @Step @net.serenitybdd.annotations.Pending
                    public Runnable count() {
                        return null;
                    }
                }
                @net.serenitybdd.annotations.Steps
                Till till;
                @io.cucumber.java.en.Then("my customer pays {int}")
                public void pay(int sum) {
                    var actor = OnStage.theActorCalled("Ada");
                    actor.attemptsTo(Tasks.instrumented(Pay.class));
                    Question<Integer> paid = it -> it.recall("paid");
                    actor.should(seeThat("the sum", paid, org.hamcrest.Matchers.is(sum)));
                }
                @io.cucumber.java.en.Then("my till opens")
                public void open() {
                    till.open();
                }
                @io.cucumber.java.en.Then("my till is counted")
                public void count() {
                    System.out.println(till.count());
                }
            }
            """;

    /**
     * A signal makes this hook fail as Cucumber's parser does while it reads a feature. Its shutdown hook keeps the JVM
     * alive until labctl has handled that failure.
     */
    private static final String WAITING_HOOK = """
            package mine;
            import java.nio.file.*;
            import java.util.concurrent.*;
            import java.util.stream.Stream;
            public class Steps {
                @io.cucumber.java.BeforeAll
                public static void await() throws Exception {
                    var main = Thread.currentThread();
                    Runtime.getRuntime().addShutdownHook(new Thread(() -> awaitExit(main)));
                    Files.createFile(Path.of("waiting"));
                    try {
                        new CountDownLatch(1).await(10, TimeUnit.MINUTES);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        throw new IllegalStateException(e);
                    }
                }
                private static void awaitExit(Thread main) {
                    long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
                    while (System.nanoTime() < end
                            && Stream.of(main.getStackTrace()).noneMatch(it -> it.getMethodName().equals("exit"))) {
                        Thread.yield();
                    }
                }
            }
            """;

    private CommandLineLab lab;

    @TempDir
    Path folder;

    @BeforeEach
    void create() throws IOException {
        BuiltPrograms.program("features/bin/turtlelab-test");
        lab = new CommandLineLab(folder);
    }

    @AfterEach
    void remove() throws Exception {
        lab.close();
    }

    private String command(String scenarios) throws IOException {
        Files.writeString(folder.resolve("my.feature"), "Feature: Mine\n" + scenarios);
        return "test my.feature --timeout-factor " + TestTimeouts.ofSeconds(1).toSeconds();
    }

    @Test
    void aWrongValueFailsWithBothValuesAndAReportThatKeepsThemText() throws Exception {
        var result = lab.run(command("""
                                Scenario Outline: X
                                  Given a healthy lab of 1 turtle
                                  When the fault "clock-offset turtle1 +1m" is injected
                                  And billing puts "X" = "gold X"
                                  Then billing reads "X" = "silver"
                                  Examples:
                                    | colour | literal |
                                    | grün   | &ouml;  |
                                """.replace("X", MARKUP)));

        assertThat(result.exitCode()).as(result.output()).isEqualTo(7);
        assertThat(result.output()).contains("\"silver\"", "was \"gold ", "0 passed, 1 failed");
        assertThat(folder.resolve("labctl-report/junit.xml"))
                .content()
                .contains("failures=\"1\"", "on local, without TLS");
        assertThat(lab.script("cat labctl-report/*.html"))
                .contains(
                        "turtle1.log",
                        "injected: clock-offset turtle1",
                        "&#60;img src=x",
                        ">gr&uuml;n<",
                        ">&#38;ouml;<",
                        "on local, without TLS")
                .doesNotContainIgnoringCase("<img src=x");
    }

    @Test
    void theRunningLabKeepsItsDataAndItsOwnFaults() throws Exception {
        lab.script("labctl up; labctl ctl --command-timeout 60s put colour red; labctl fault add delay turtle1 1ms");
        var command = command("""
                        Scenario: Overwrites a key
                          Given a healthy lab
                          When Ada puts "colour" = "blue"
                          And Ada puts "shape" = "round"
                          And the fault "isolate turtle2" is injected
                          And turtle3 is killed
                        Scenario: Would delete data
                          Given a healthy lab
                          When the fault "wipe all" is injected
                        Scenario: Needs another size
                          Given a healthy lab of 5 turtles
                        """);

        assertThat(lab.succeed(command + " --running --no-html"))
                .contains("1 passed, 0 failed, 2 skipped", "Skipped: Needs another size");
        assertThat(lab.succeed("status")).contains("delay turtle1").doesNotContain("isolate", "kill");
        assertThat(lab.script("labctl ctl --command-timeout 60s get '' --prefix"))
                .isEqualTo("colour\nred\n");
    }

    @Test
    void anInvariantIsCheckedAgainAfterTheLastStep() throws Exception {
        var result = lab.run(command("""
                Scenario: Breaks it last
                  Given a healthy lab of 1 turtle
                  And I keep checking "test ! -e broken" in the background
                  When I run "touch broken"
                """) + " --no-html");

        assertThat(result.exitCode()).as(result.output()).isEqualTo(7);
        assertThat(result.output()).contains("my.feature:4: ", "0 passed, 1 failed");
    }

    @Test
    void onlyAStrictRunFailsForAnExitOrASkip() throws Exception {
        var command = command("""
                                @needs-review
                                Scenario: Exits
                                  Given a healthy cluster of 1 node
                                  When I start "exit 3" as app
                                @needs-firewall
                                Scenario: Skipped
                                  Given a healthy cluster of 1 node
                                """) + " --no-html";

        assertThat(lab.succeed(command))
                .contains("Warning: Exits", "app exited with 3", "1 passed, 0 failed, 1 skipped");
        assertThat(lab.run(command + " --strict --name Exits").output()).contains("Failed: Exits");
        assertThat(lab.run(command + " --strict --name Skipped").exitCode()).isEqualTo(7);
    }

    @Tag(LongTags.EXTENDED)
    @ParameterizedTest
    @ValueSource(strings = {"", "--tls", "--engine etcd", "--engine etcd --tls"})
    @NeedsProgram("python3")
    void theSchedulerStepsDownOnlyWithItsFix(String options) throws Exception {
        var run = ("cd %s/%%s; labctl test --strict --fail-on-warning --no-html"
                        + " --report $OLDPWD/report %s ../election.feature")
                .formatted(Path.of("examples/election").toAbsolutePath(), options);

        assertThat(lab.script(run.formatted("fixed"))).contains("1 passed");
        assertThat(lab.script(run.formatted("faulty") + " || true")).contains("were both between", "1 failed");
    }

    @Test
    @Tag(LongTags.EXTENDED)
    void theStarterFeaturePasses() throws Exception {
        assertThat(lab.script("labctl test --init; labctl test --strict --fail-on-warning --no-html starter.feature"))
                .contains("6 passed", "app recovered from `break-twice app` on its watch config/*")
                .containsPattern("[1-9][0-9]* compacted watch"); // the starter's loop meets one in every round
        assertThat(lab.run("test --init").output()).contains("already exists");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "KILL"})
    void aSignalLeavesNoLabAndNoCommandBehind(String signal) throws Exception {
        var run = lab.start(command("""
                                Scenario: Waits
                                  Given a healthy lab of 1 turtle
                                  When I run 'echo "$LAB_DIR" >new; mv new dir; sleep 600'
                                """));
        eventually("the command runs", () -> Files.exists(folder.resolve("dir")));
        var processes = run.descendants().toList();
        var temporary = Path.of(Files.readString(folder.resolve("dir")).strip());
        assertThat(temporary).isDirectory();

        if (signal.equals("TERM")) {
            run.destroy();
            assertThat(lab.finish(run).output()).contains("interrupted");
            assertThat(temporary).doesNotExist();
        } else {
            run.children()
                    .filter(it -> it.info().commandLine().orElse("").contains("java"))
                    .forEach(ProcessHandle::destroyForcibly);
            eventually("the lab is deleted", () -> !Files.exists(temporary));
        }
        eventually(
                "all processes have ended",
                () -> processes.stream()
                        .flatMap(it -> it.info().command().stream())
                        .toList(),
                List::isEmpty);
    }

    @Test
    void aSignalBeforeTheFirstScenarioPrintsNoStackTrace() throws Exception {
        compileToMineJar(WAITING_HOOK);
        var run = lab.start(command("""
                Scenario: Never begins
                  Given a healthy lab of 1 turtle
                """) + " --jar mine.jar --glue mine");
        eventually("the hook waits", () -> Files.exists(folder.resolve("waiting")));

        run.destroy();

        assertThat(lab.finish(run).output()).endsWith("labctl: interrupted; cleaning up\n");
    }

    private void compileToMineJar(String steps) throws Exception {
        Files.writeString(folder.resolve("Steps.java"), steps);
        lab.script("%1$s/bin/javac -proc:none -cp %2$s -d . Steps.java; %1$s/bin/jar cf mine.jar mine"
                .formatted(System.getProperty("java.home"), JAR));
    }

    @Test
    void stepsFromAJarRunBesideTheLibrary() throws Exception {
        compileToMineJar("""
                package mine;
                public class Steps {
                    @io.cucumber.java.en.Then("my service has endpoints")
                    public void check() {
                        System.out.println("at " + System.getProperty("ETCDCTL_ENDPOINTS"));
                        assert false : "assertions are on";
                    }
                }
                """);
        var command = command("""
                        Scenario: Own
                          Given a healthy lab of 1 turtle
                          Then my service has endpoints
                        """);

        assertThat(lab.run(command + " --no-html --jar mine.jar --glue mine").output())
                .contains("at http://127.0.", "assertions are on", "1 failed");
        assertThat(lab.succeed("test --steps --jar mine.jar --glue mine")).contains("my service has endpoints");
    }

    @Test
    void screenplayStepsFromAJarPassAndFailWithAReport() throws Exception {
        compileToMineJar(SCREENPLAY_STEPS);

        var result = lab.run(command("""
                Scenario Outline: Pays
                  Then my customer pays <sum>
                  Examples:
                    | sum |
                    | 3   |
                    | 4   |
                Scenario: Throws
                  Then my till opens
                Scenario: Is pending
                  Then my till is counted
                """) + " --jar mine.jar --glue mine");

        assertThat(result.exitCode()).as(result.output()).isEqualTo(7);
        assertThat(result.output())
                .contains("but: was <3>", "the till is stuck", "Mock for Runnable", "2 passed, 2 failed");
        assertThat(lab.script("cat labctl-report/*.html")).contains("Ada pays the bill", "the till is stuck");
    }

    @Test
    void theRunnersJarHasNoBrowserStack() throws IOException {
        try (var jar = new ZipFile(JAR.toFile())) {
            var files = jar.stream()
                    .filter(it -> !it.isDirectory())
                    .map(ZipEntry::getName)
                    .toList();

            for (var part : List.of("org/htmlunit/", "org/apache/http/", "io/opentelemetry/", "firefox/")) {
                assertThat(files.stream().filter(it -> it.startsWith(part)).findAny())
                        .isEmpty();
            }
            assertThat(files.stream().filter(it -> it.matches("(io/appium|org/openqa/selenium/htmlunit)/.*")))
                    .as("the drivers' classes that Serenity loads")
                    .hasSize(9);
        }
    }

    @Test
    @Tag(LongTags.EXTENDED)
    void theExampleLosesADepositOnlyWithoutAFencingToken() throws Exception {
        var examples = Path.of("examples/fencing").toAbsolutePath();

        assertThat(lab.run("test --fail-on-warning --no-html --timeout-factor 2 " + examples)
                        .output())
                .contains("but it was \"110\"", "1 passed, 1 failed", "Failed: The lock holder")
                .containsPattern("Failed: .*unfenced.feature");
    }
}
