package turtlelab.classroom.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.action.CommandConsole;
import turtlelab.classroom.command.CommandInterpreter;
import turtlelab.classroom.command.LabWorkspace;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.fixture.FakeWorkspace;
import turtlelab.classroom.journal.ConsoleLog;
import turtlelab.common.base.RecordingClock;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.ExitCodes;

/** Tests of what the box makes of typed text. Its clients only print what they were given. */
class TypedCommandsTest {
    @TempDir
    Path folder;

    private final ConsoleLog log = CommandBox.createLog();
    private FakeWorkspace participant;
    private String url;
    private CommandBox box;
    private long last;

    private static final class EchoInterpreter implements CommandInterpreter {
        @Override
        public int call(CliSession session, List<String> args) {
            return callEtcdctl(session, args);
        }

        @Override
        public int callEtcdctl(CliSession session, List<String> args) {
            var out = session.streams().out();
            args.forEach(out::println);
            Optional.ofNullable(session.environment().get("ETCDCTL_USER")).ifPresent(it -> out.println("as " + it));
            new Scanner(session.streams().in(), UTF_8).findAll(".+").forEach(it -> out.println("in " + it.group()));
            while (args.contains("watch") && !Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
            if (args.contains("large")) {
                out.println("x".repeat(2 << 20));
            }
            return Thread.currentThread().isInterrupted() ? ExitCodes.INTERRUPTED : ExitCodes.OK;
        }
    }

    @BeforeEach
    void open() throws IOException, InterruptedException {
        participant = new FakeWorkspace(folder);
        participant.up();
        url = participant.lab().endpoint(participant.lab().spec().node("turtle1"));
        box = new CommandBox(
                new LabWorkspace(participant.workspace().finder(), new EchoInterpreter()), CommandGate.OPEN, log);
    }

    @AfterEach
    void close() {
        box.close();
        participant.close();
    }

    /** Returns the output, with " / " between its lines. */
    private String type(String text) {
        box.run(text.replace("⏎", "\n").replace("NODE", url.replace("http://", "")));
        var update = eventually("the commands have ended", () -> log.poll(last), it -> it.running() == 0);
        last = update.last();
        return update.lines().stream()
                .filter(it -> !it.kind().equals("command"))
                .map(CommandConsole.Line::text)
                .collect(Collectors.joining(" / "));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '§', textBlock = """
            etcdctl put j "{\\"a\\": 1}" # JSON => put / j / {"a": 1}
            $ etcdctl put \\⏎  a b⏎⏎etcdctl get a => put / a / b / get / a
            etcdctl txn⏎⏎put a 1⏎etcdctl get a => txn / in put a 1 / get / a
            etcdctl txn <<EOF⏎put a 1⏎EOF => txn / in put a 1
            etcdctl user add bob⏎it's⏎it's => user / add / bob / in it's / in it's
            echo x | etcdctl put a => put / a / in x
            export ETCDCTL_USER=a:b; etcdctl get a; unset ETCDCTL_USER; etcdctl get b => get / a / as a:b / get / b
            etcdctl put aa b | grep '^a\\|b$' => aa / b
            etcdctl put aa b | grep -viE "A+" | tail -1 => b
            etcdctl put aa b | head -n 2 | wc => 2 2 7
            etcdctl put aa b | grep z && echo next => Exit code 1 / The commands after it were not run.
            echo a > f; echo b >> f; cat f; etcdctl put k < f; grep -c . f => a / b / put / k / in a / in b / 2
            echo a > f; echo b > g; rm f; ls | grep -o ^. => g
            cat f => there is no f: `ls` lists your files / Exit code 1
            echo cG9uZA== | base64 -d => pond
            echo é | hexdump -C | grep -o 'c3 a9 0a\\|^00000003' => c3 a9 0a / 00000003
            etcdctl snapshot save ./b.db => snapshot / save / b.db
            """)
    void runs(String typed, String output) {
        assertThat(type(typed)).isEqualTo(output);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '§', textBlock = """
            etcdctl get a⏎etcdctl put when "$(date)" => no shell reads this line
            etcdctl put a “b c” => typographic quote
            etcdctl get a | sh => only grep, head, tail, wc and base64
            etcdctl txn <<EOF⏎put a $b⏎EOF => would expand
            cat ../../lab.yaml => outside your folder
            cat certs/../../lab.yaml => outside your folder
            ls certs/.. => outside your folder
            base64 -d ../x => outside your folder
            echo a | hexdump -C ../x => is not allowed here
            etcdutl snapshot restore b.db => `etcdutl snapshot restore` needs --data-dir
            etcdutl snapshot restore b.db --data-dir ../x => outside your folder
            etcdutl snapshot restore b.db --data-dir d --initial-cluster a=http://NODE0 => not an address of your lab
            etcdutl snapshot restore b.db --data-dir d --initial-advertise-peer-urls NODE0 => not an address of your lab
            etcdutl snapshot restore b.db --data-dir d --name a=http://NODE0,b => not an address of your lab
            kubectl get pods -A --kubeconfig x => --kubeconfig is not allowed
            kubectl get pods -l -f x => -f is not allowed
            kubectl get pods -o jsonpath-file=x => takes a format
            kubectl get pods -o custom-columns-file=x => takes a format
            kubectl get pods -o go-template=x => takes a format
            kubectl version --server NODE0 => not an address of your lab
            kubectl explain pods --cache-dir x => --cache-dir is not allowed
            kubectl annotate -f x => -f is not allowed
            labctl kube up --encrypt -- --audit-log-path=x => is not allowed here
            grep a ../x => outside your folder
            ls .. => outside your folder
            rm -rf . => outside your folder
            etcdctl put a < ../x => outside your folder
            etcdctl get a > ../x => plain name
            etcdctl get a > restored/member => plain name
            echo a > report.html => no .html file
            echo 'put /_mgmt/a b' > f; etcdctl txn < f => automatic clustering
            export PATH=. => cannot be set here
            export ETCDCTL_ENDPOINTS=NODE0 => not an address of your lab
            ETCDCTL_CACERT=certs/../lab.json etcdctl get a => not a certificate
            ETCDCTL_DISCOVERY_SRV=lab.test etcdctl get a => cannot be set here
            curl NODE0/health => not an address of your lab
            curl -o x NODE/health => -o is not allowed
            curl -X PUT NODE/v2/keys/a => GET and POST
            curl NODE/v3/cluster/member/add -d {} => can POST only to
            curl NODE/v3/kv/put -d @lab.yaml => JSON object
            curl NODE/v3/kv/txn -d '{"success":[{"requestPut":{"KEY":"L19tZ210L2E="}}]}' => automatic clustering
            curl NODE/v3/kv/put -d '{"key":[47]}' => base64
            etcdctl get a | grep -E '((a{99}){99}){99}' => too large
            """)
    void refuses(String typed, String reason) {
        assertThat(type(typed)).startsWith("Refused: ").contains(reason);
    }

    @ParameterizedTest
    @CsvSource({"'', default, turtle1", "--name turtle2, turtle2, turtle2", "--name master, master, turtle1"})
    void aRestoreGetsThePeerUrlOfItsNode(String flags, String name, String node) {
        var peer = participant.lab().urls(participant.lab().spec().node(node)).peer();

        assertThat(type("etcdutl snapshot restore b.db --data-dir restored " + flags))
                .endsWith("--initial-cluster=%s=%s / --initial-advertise-peer-urls=%s".formatted(name, peer, peer));
    }

    @Test
    void theCertificatesAreListedButCannotBeRead() throws IOException {
        Files.writeString(
                Files.createDirectories(participant.lab().folder().certificates())
                        .resolve("ca.key"),
                "secret");

        assertThat(type("ls; ls certs/")).isEqualTo("certs/ / ca.key  0 kB");
        assertThat(type("cat certs/ca.key")).doesNotContain("secret");
    }

    @Test
    void aHexDumpHasTheLayoutOfTheRealOne() {
        assertThat(type("echo k8s:enc:aescbc:v1 | hexdump -C"))
                .isEqualTo("00000000  6b 38 73 3a 65 6e 63 3a  61 65 73 63 62 63 3a 76  |k8s:enc:aescbc:v|"
                        + " / 00000010  31 0a                                             |1.| / 00000012");
    }

    @Test
    void aLongLineIsWholeAndCutOutputSaysSo() {
        assertThat(type("echo " + "y".repeat(5000))).hasSize(5000);
        assertThat(type("etcdctl get large")).contains("cut at 1 MB");
        assertThat(type("etcdctl get large | wc -l")).isEqualTo("3");
    }

    @Test
    void anOlderCommandIsCancelledAlone() {
        box.run("etcdctl watch a & etcdctl watch b &");
        var active = eventually("both run", () -> log.poll(0), it -> it.lines().size() == 6)
                .active();
        box.cancel(active.getFirst());
        eventually("only the newer one runs", () -> log.poll(0).active(), active.subList(1, 2)::equals);
    }

    @Test
    void grepEndsWhenItsTimeIsSpent() {
        var time = new RecordingClock();
        var grep = new GrepFilter(
                new ParsedCommand("box grep", Map.of(), List.of("a")), _ -> time.pause(Duration.ofSeconds(6)), time);
        grep.accept("a");
        assertThatThrownBy(() -> grep.accept("a")).hasMessageContaining("simpler pattern");
    }

    @Test
    void theNameOfANodeStandsForItsEndpoint() {

        assertThat(type("etcdctl --endpoints turtle1 get turtle1")).endsWith(url + " / get / turtle1");
        assertThat(type("labctl ctl get a --endpoints=turtle1,turtle1")).endsWith("=" + url + "," + url);
        assertThat(type("etcdctl --endpoints turtle7 get a")).contains("not an address of your lab");
    }
}
