package turtlelab.system.transcript;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static turtlelab.labctl.lab.Engine.ETCD;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.BuiltPrograms;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.ProgramLocator;

/**
 * A runner that executes a transcript on an engine and compares all output.
 *
 * @param etcdctls every etcdctl line is run with each of these in turn
 * @param clocked whether the daemon is turtled with its time read from the file {@code clock}
 */
record TranscriptRunner(Path folder, Engine engine, List<Etcdctl> etcdctls, boolean clocked) {

    private static final Path HOME = ProgramLocator.home().orElseThrow();
    private static final Path DEBIANS = Path.of("/usr/bin/etcdctl");
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(120);

    /** Keeps a slow host from changing the output. */
    private static final String SCRIPT = """
            #!/bin/sh
            case $ETCDCTL_API in
                3) exec %1$s --command-timeout 20s "$@" ;;
                *) exec %1$s --timeout 20s --total-timeout 60s "$@" ;;
            esac
            """;

    /** The class path begins as the launcher's does, so that its AOT cache fits. */
    private static final String CLOCKED = """
            . '%1$s/labctl/launcher/flags'
            exec '%3$s/bin/java' $flags -Xmx128m \
            '-XX:AOTCache=%2$s/turtled.aot' \
            -cp '%2$s/launch/turtled.jar:%2$s/test-classes' \
            turtlelab.node.app.ClockedNode
            """;

    /** The etcdctl implementation to run. */
    enum Etcdctl {
        OURS,
        DEBIANS;

        Path program() {
            return this == OURS ? HOME.resolve("labctl/bin/etcdctl") : TranscriptRunner.DEBIANS;
        }
    }

    static TranscriptRunner on(Engine engine, Path folder, Etcdctl etcdctl) {
        return new TranscriptRunner(folder, engine, List.of(etcdctl), false);
    }

    /** Runs on turtled, with a wall clock that the transcript sets. */
    static TranscriptRunner clocked(Path folder, List<Etcdctl> etcdctls) {
        return new TranscriptRunner(folder, Engine.TURTLED, etcdctls, true);
    }

    /** This run's engine: {@code -Dlab.engine}. */
    static Engine chosenEngine() {
        return Engine.valueOf(System.getProperty("lab.engine", "turtled").toUpperCase(Locale.ROOT));
    }

    /** Builds the programs once in advance, instead of at the first command. */
    static void build() {
        assumeTrue(IsolatedShell.isSupported(), "this machine lets users have no network of their own");
        BuiltPrograms.program("node/bin/turtled");
        BuiltPrograms.program("labctl/bin/etcdctl");
    }

    /** The daemon's command line, without flags. */
    private String daemon() {
        if (clocked) {
            var target = HOME.resolve("node/target");
            assumeTrue(
                    Files.exists(target.resolve("test-classes/turtlelab/node/app/ClockedNode.class")),
                    "the tests of turtled are not built (./mvnw test-compile)");
            return CLOCKED.formatted(HOME, target, System.getProperty("java.home"))
                    .strip();
        }
        var program = engine == ETCD ? Path.of("/usr/bin/etcd") : HOME.resolve("node/bin/turtled");
        assumeTrue(Files.isExecutable(program), program + " is not installed");
        return "exec " + program;
    }

    /**
     * Runs the named transcripts in sequence.
     *
     * @param order of three nodes, for {@code $ORDER}
     */
    void run(String order, String... names) throws IOException {
        link("bin/etcd", "#!/bin/sh\n" + daemon() + " \"$@\"\n");
        link("bin/labctl", "#!/bin/sh\nexec " + HOME.resolve("labctl/bin/labctl") + " \"$@\"\n");
        for (var each : etcdctls) {
            assumeTrue(Files.isExecutable(each.program()), each.program() + " is not installed");
            link(each + "/etcdctl", SCRIPT.formatted(each.program()));
        }
        var quickest = Files.isExecutable(DEBIANS) ? Etcdctl.DEBIANS : Etcdctl.OURS;
        link("bin/probe", SCRIPT.formatted(quickest.program()));
        Files.copy(HOME.resolve("lab.yaml"), folder.resolve("lab.yaml"));
        var environment = Map.of(
                "TOOLS",
                folder.resolve("bin") + ":" + requireNonNull(System.getenv("PATH")),
                "ETCDCTL_API",
                "2",
                "ETCD_ENABLE_V2",
                "true",
                "CLOCK",
                folder.resolve("clock").toString(),
                "ORDER",
                order);
        try (var isolatedShell = IsolatedShell.open(folder, environment, TIMEOUT)) {
            select(etcdctls.getFirst(), isolatedShell);
            isolatedShell.run(resource("prelude.sh"));
            for (var name : names) {
                execute(ShellTranscript.of(resource(name)), isolatedShell);
            }
        }
    }

    private void execute(ShellTranscript transcript, IsolatedShell isolatedShell) throws IOException {
        for (var exchange : transcript.exchanges()) {
            boolean isForEach = exchange.command().contains("etcdctl ");
            for (var each : isForEach ? etcdctls : etcdctls.subList(0, 1)) {
                select(each, isolatedShell);
                compare(exchange, isolatedShell.run(exchange.command()).toString());
            }
        }
    }

    /** Selects the etcdctl for the following commands. */
    private void select(Etcdctl etcdctl, IsolatedShell isolatedShell) throws IOException {
        isolatedShell.run("PATH=" + folder.resolve(etcdctl.name()) + ":$TOOLS");
    }

    private static void compare(ShellTranscript.Exchange exchange, String output) {
        assertThat(exchange.matches(output))
                .as("$ %s%n%s-- said%n%s", exchange.command(), exchange.expected(), output)
                .isTrue();
    }

    private static String resource(String name) throws IOException {
        try (var in = TranscriptRunner.class.getResourceAsStream(name)) {
            return new String(requireNonNull(in, name).readAllBytes(), UTF_8);
        }
    }

    private void link(String name, String text) throws IOException {
        var script = folder.resolve(name);
        Files.createDirectories(requireNonNull(script.getParent()));
        Files.writeString(script, text);
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
