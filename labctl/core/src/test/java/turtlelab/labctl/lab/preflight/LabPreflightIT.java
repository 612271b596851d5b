package turtlelab.labctl.lab.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Clock;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;

class LabPreflightIT {

    @TempDir
    Path folder;

    private final TestNetwork network = TestNetwork.allocate();
    private LiveLab lab;

    @BeforeEach
    void open() {
        lab = open(folder);
    }

    private LiveLab open(Path where) {
        var state = new LabFolder(where.resolve(".lab"));
        return new LiveLab(
                TestLabs.threeTurtles(network), state, new LocalDriver(state.path()), TestLabs.surroundings(folder));
    }

    private void check() {
        new LabPreflight(lab).check(lab.spec().nodes());
    }

    private static ServerSocket listen(String address, int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.ofLiteral(address));
    }

    private void data(String node, String cluster) throws IOException {
        var member = Files.createDirectories(folder.resolve(".lab/%s/data/member".formatted(node)));
        Files.writeString(member.resolve("identity"), "turtled 1\ncluster %s\n".formatted(cluster));
    }

    @Test
    void allProblemsAreReportedTogetherAndEachFixOnce() throws IOException {
        data("turtle3", "cdf818194e3a8c32");
        try (var _ = listen(network.address(2), 2379);
                var _ = listen(network.address(2), 2380)) {
            long pid = ProcessHandle.current().pid();
            assertThatThrownBy(this::check)
                    .isInstanceOfSatisfying(
                            LabException.class, e -> assertThat(e.kind()).isEqualTo(LabException.Kind.REFUSED))
                    .message()
                    .matches("""
                            nothing was started:
                              turtle1: %2$s:2379 is held by process %1$d \\(.*\\)
                              turtle1: %2$s:2380 is held by process %1$d \\(.*\\)
                                fix: stop it \\(kill %1$d\\), or take a free seat .*
                              turtle3: data of another lab is in .*/.lab/turtle3/data
                                fix: move it away, or remove it \\(rm -r .*data\\)\
                            """.formatted(pid, network.address(2)));
        }
        assertThat(folder.resolve(".lab/lab.json")).doesNotExist();
    }

    @Test
    void aWildcardListenerIsFoundToo() throws IOException {
        try (var everywhere = new ServerSocket(0)) {
            var portCheck = new PortCheck("turtle1", network.address(9), everywhere.getLocalPort(), Clock.SYSTEM);
            assertThat(portCheck.check("wait").what())
                    .contains("is held by process " + ProcessHandle.current().pid());
        }
    }

    @Test
    void nodesThatAllHaveDataOfOneClusterKeepIt() throws IOException {
        for (var node : lab.spec().nodes()) {
            data(node.name(), "cdf818194e3a8c32");
        }
        assertThatCode(this::check).doesNotThrowAnyException();
        data("turtle2", "0");
        assertThatThrownBy(this::check).hasMessageContaining("turtle2: data of another lab");
    }

    @Test
    void theNodesOfALabThatIsRecordedHaveTheirOwnData() throws IOException {
        lab.folder().record(lab.spec());
        data("turtle2", "cdf818194e3a8c32");
        assertThatCode(this::check).doesNotThrowAnyException();
    }

    /** The port's holder runs in a lab's directory, so that lab can stop it gracefully. */
    @Test
    void aNodeOfAnotherLabIsNamedWithItsLab() throws Exception {
        var other = open(folder.resolve("other lab"));
        other.folder().record(other.spec());
        var node = other.spec().nodes().getFirst();
        other.create(List.of(node), _ -> {});
        other.driver().launch(node, ShellCommand.of("sleep", "60"));
        long pid = other.process(node).orElseThrow().pid();
        try {
            assertThat(OtherLab.ofProcess(pid))
                    .map(OtherLab::stopCommand)
                    .contains("`labctl stop --lab '%s/other lab/lab.yaml'`".formatted(folder));
            assertThat(OtherLab.ofProcess(ProcessHandle.current().pid())).isEmpty();
        } finally {
            ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        }
    }
}
