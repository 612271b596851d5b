package turtlelab.labctl.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.StdStreams;
import turtlelab.drivers.Drivers;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.registry.LabRegistry;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.Terminal;

/** Tests of what client commands say and ask without a lab. They only choose endpoints, and connect to nothing. */
class MissingLabTest {

    private static final String NOTICE = "no lab exists in %s, so this command goes to 127.0.0.1:2379";
    private static final String QUESTION = "Continue? [y/N]";

    @TempDir
    Path folder;

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private CliSession session(Map<String, String> environment, Terminal terminal, String input) {
        var printer = new PrintStream(err, true, UTF_8);
        var streams = new StdStreams(new ByteArrayInputStream(input.getBytes(UTF_8)), printer, printer);
        var registry = new LabRegistry(folder.resolve("roster"));
        return new CliSession(
                streams, terminal, environment, folder, Drivers::open, TestLabs.surroundings(folder), registry);
    }

    private CliSession atTerminal(Map<String, String> environment, String input) {
        return session(environment, new Terminal(true, false, 80), input);
    }

    private String prepare(CliSession session, String line) {
        CtlCommand.environment(session, List.of(line.split(" ", -1)), true);
        return err.toString(UTF_8);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"get k", "ls /", "member list", "end stat", "elect e -l", "watch k -- sh", "cluster-health"})
    void aReadNamesTheAddressAndAsksNothing(String line) {
        assertThat(prepare(atTerminal(Map.of(), ""), line))
                .contains(NOTICE.formatted(folder))
                .doesNotContain(QUESTION);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"del k --prefix", "set /k v", "txn", "lock l", "defrag", "member add n --force", "auth enable"})
    void aChangeNeedsConsentAtATerminal(String line) {
        assertThatThrownBy(() -> prepare(atTerminal(Map.of(), "\n"), line)).hasMessageStartingWith("nothing was sent");
        assertThat(err.toString(UTF_8)).contains(NOTICE.formatted(folder), QUESTION);
    }

    @Test
    void whatFollowsTheAnswerIsLeftForTheCommand() throws IOException {
        var session = atTerminal(Map.of(), "y\nthe value");

        assertThat(prepare(session, "put k")).contains(QUESTION);
        assertThat(session.streams().in().readAllBytes()).asString(UTF_8).isEqualTo("the value");
    }

    @Test
    void aScriptIsToldButNotAsked() {
        assertThat(prepare(session(Map.of(), Terminal.none(), ""), "put k v"))
                .contains(NOTICE.formatted(folder))
                .doesNotContain(QUESTION);
    }

    @ParameterizedTest
    @CsvSource({
        "put k v --endpoints x, OTHER",
        "put k v, ETCDCTL_ENDPOINTS",
        "set /k v, ETCDCTL_PEERS",
        "put k v, TURTLE_MACHINE_NOTE",
        "put --help, OTHER",
        "set --help, OTHER",
        "version, OTHER",
        "snapshot status x.db, OTHER",
        "defrag --data-dir d, OTHER"
    })
    void nothingIsSaidIfTheServerIsNamedOrNoneIsUsed(String line, String variable) {
        assertThat(prepare(atTerminal(Map.of(variable, "x"), ""), line)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ETCDCTL_ENDPOINTS, ''", "ETCDCTL_DISCOVERY_SRV, ''", "ETCDCTL_PEERS, x", "ETCDCTL_ENDPOINT, x"})
    void aVariableThatEtcdctlPassesOverNamesNoServer(String variable, String value) {
        assertThat(prepare(atTerminal(Map.of(variable, value), ""), "member list"))
                .contains(NOTICE.formatted(folder));
    }

    @Test
    void anEmptyFlagDoesNotLeadToTheDefault() {
        assertThatThrownBy(() -> prepare(atTerminal(Map.of(), ""), "--endpoints= rm /k"))
                .hasMessageStartingWith("--endpoints is empty");
    }
}
