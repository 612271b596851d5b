package turtlelab.features.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.base.TestTimeouts;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.features.base.Waits;
import turtlelab.labctl.lab.Signal;

class ProcessGroupIT {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(60);

    private static ProcessGroup start(String script) {
        return ProcessGroup.start(ShellCommand.of("sh", "-c", script).with(System.getenv()));
    }

    /** A killed orphan stays listed, without a command, until it is reaped. */
    private static boolean hasEnded(ProcessGroup printedItsPid) {
        long pid = Long.parseLong(printedItsPid.output().strip());
        return Waits.until(
                TIMEOUT,
                () -> ProcessHandle.of(pid).flatMap(it -> it.info().command()).isEmpty());
    }

    @Test
    void childrenEndWithTheCommand() {
        try (var command = start("sleep 600 & echo $!; exit 3")) {
            assertThat(command.await(TIMEOUT)).hasValue(3);
            assertThat(hasEnded(command)).isTrue();
        }
    }

    @Test
    void closingKillsAPausedCommandAndItsChildren() {
        var command = start("sleep 600 & echo $!; wait");
        assertThat(Waits.until(TIMEOUT, () -> command.output().endsWith("\n"))).isTrue();
        command.signal(Signal.STOP);

        command.close();

        assertThat(command.await(TIMEOUT)).hasValue(137);
        assertThat(hasEnded(command)).isTrue();
    }

    @Test
    void onlyTheEndOfALongOutputIsKept() {
        try (var command = start("yes | head -c 3000000; echo end")) {
            assertThat(command.await(TIMEOUT)).hasValue(0);
            assertThat(command.output()).hasSize(OutputTail.MAX_BYTES).endsWith("y\nend\n");
            assertThat(command.outputView().exceededLimit()).hasValue("1 MiB");
        }
    }

    private static ProcessGroup startApp(String script, String onTerm) {
        var environment = new HashMap<>(System.getenv());
        environment.put("APP", "trap '%s' TERM; echo up; while :; do sleep 0.1; done".formatted(onTerm));
        var app = ProcessGroup.startSupervised(new ShellScript(script, environment, Path.of(".")), new OutputTail());
        assertThat(Waits.until(TIMEOUT, () -> app.output().contains("up"))).isTrue();
        return app;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sh -c \"$APP\" | 5",
                "exec sh -c \"$APP\" | 5",
                "cd /; sh -c \"$APP\"; echo next | 5",
                "sh -c \"$APP\" & wait | 143",
                "sh -c 'sh -c \"$APP\"; echo next' | 143"
            })
    void aProgramFinishesItsShutdownHoweverItWasStarted(String script, int exitCode) {
        try (var app = startApp(script, "sleep 0.3; echo resigned; exit 5")) {
            app.signal(Signal.STOP);
            assertThat(app.terminate(TIMEOUT)).isTrue();
            assertThat(app.output()).contains("resigned").doesNotContain("next");
            assertThat(app.await(Duration.ZERO)).hasValue(exitCode);
        }
    }

    @Test
    void aProgramThatIgnoresSigtermIsNotReportedAsEnded() {
        try (var app = startApp("sh -c \"$APP\" & wait", "")) {
            assertThat(app.terminate(Duration.ofMillis(200))).isFalse();
        }
    }
}
