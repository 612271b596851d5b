package turtlelab.drivers.netns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.UsesFixedAddresses;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;

/** Tests with real namespaces, on a subnet that no lab uses. */
@UsesFixedAddresses
class NetnsDriverIT {

    private static final NodeSpec ONE = new NodeSpec("turtle1", "127.0.0.12", "10.231.7.2");
    private static final NodeSpec TWO = new NodeSpec("turtle2", "127.0.0.13", "10.231.7.3");

    @TempDir
    Path state;

    private final Shell here = new LocalShell(TestTimeouts.ofSeconds(10));
    private NetnsDriver driver;

    @BeforeEach
    void open() {
        var lacking = NetnsPreflight.unmetRequirement(System.getenv());
        assumeTrue(lacking.isEmpty(), () -> "skipped: " + lacking.orElse(""));
        driver = new NetnsDriver(state);
    }

    @AfterEach
    void cleanUp() {
        if (driver != null) {
            driver.destroy(List.of(ONE, TWO));
        }
    }

    private void create(NodeSpec... nodes) {
        driver.create(List.of(nodes), _ -> {});
    }

    private String addressesOf(NodeSpec node) {
        return driver.shell(node).run(ShellCommand.of("ip", "-o", "-4", "addr")).out();
    }

    private static List<String> linksOnTheLan() throws SocketException {
        return Collections.list(NetworkInterface.getNetworkInterfaces()).stream()
                .filter(link -> Collections.list(link.getInetAddresses()).stream()
                        .anyMatch(it -> it.getHostAddress().startsWith("10.231.7")))
                .map(NetworkInterface::getName)
                .toList();
    }

    /** The names of one lab's namespaces. Other labs may create and remove theirs during a test. */
    private List<String> namespacesOf(Path lab) throws IOException {
        var names = Files.readAllLines(lab.resolve("namespaces"));
        assertThat(namespaces()).contains(names);
        return names;
    }

    private String namespaces() {
        return here.expect(ShellCommand.of("ip", "netns", "list"));
    }

    @Test
    void everyNodeHasItsOwnAddressAndThisMachineIsOnTheirNetwork() throws SocketException {
        create(ONE, TWO);
        assertThat(addressesOf(ONE)).contains("10.231.7.2/24").doesNotContain("10.231.7.3");
        assertThat(addressesOf(TWO)).contains("10.231.7.3/24");
        assertThat(linksOnTheLan()).hasSize(1);
    }

    @Test
    void creatingAgainLeavesWhatIsThere() {
        create(ONE);
        driver.shell(ONE).expect(ShellCommand.of("ip", "link", "set", "eth0", "mtu", "1234"));
        create(ONE, TWO);
        assertThat(driver.shell(ONE).expect(ShellCommand.of("ip", "link"))).contains("mtu 1234");
        assertThat(addressesOf(TWO)).contains("10.231.7.3/24");
    }

    @Test
    void aNamespaceThatWasLeftHalfMadeIsMadeAgain() {
        create(ONE, TWO);
        driver.shell(TWO).expect(ShellCommand.of("ip", "link", "del", "eth0"));
        create(ONE, TWO);
        assertThat(addressesOf(TWO)).contains("10.231.7.3/24");
    }

    @Test
    void removingTheLastNodeRemovesTheNetworkAndItsProcesses() throws IOException {
        create(ONE, TWO);
        var own = namespacesOf(state);
        driver.launch(ONE, ShellCommand.of("sleep", "600"));
        driver.destroy(List.of(TWO));
        assertThat(linksOnTheLan()).hasSize(1);
        new NetnsDriver(state).destroy(List.of(ONE));
        assertThat(linksOnTheLan()).isEmpty();
        assertThat(namespaces()).doesNotContain(own);
        assertThat(driver.process(ONE)).isEmpty();
        assertThat(state).isEmptyDirectory();
    }

    @Test
    void aLabWhoseFolderWasMovedIsFoundAndRemoved(@TempDir Path home) throws IOException {
        var old = home.resolve("old");
        new NetnsDriver(old).create(List.of(ONE, TWO), _ -> {});
        var own = namespacesOf(old);
        var moved = new NetnsDriver(Files.move(old, home.resolve("new")));
        assertThat(moved.shell(ONE).expect(ShellCommand.of("ip", "addr"))).contains("10.231.7.2/24");
        moved.destroy(List.of(ONE, TWO));
        assertThat(linksOnTheLan()).isEmpty();
        assertThat(namespaces()).doesNotContain(own);
    }

    @Test
    void aNewLabAtTheOldPathSharesNothingWithTheMovedOne(@TempDir Path home) throws IOException {
        var place = home.resolve("here");
        new NetnsDriver(place).create(List.of(ONE), _ -> {});
        var moved = new NetnsDriver(Files.move(place, home.resolve("there")));
        var other = new NodeSpec(ONE.name(), "127.0.0.12", "10.231.8.2");
        var second = new NetnsDriver(place);
        try {
            second.create(List.of(other), _ -> {});
            assertThat(moved.shell(ONE).expect(ShellCommand.of("ip", "addr"))).contains("10.231.7.2/24");
        } finally {
            second.destroy(List.of(other));
            moved.destroy(List.of(ONE));
        }
        assertThat(linksOnTheLan()).isEmpty();
    }

    @Test
    void nodesThatComeLaterAreRecordedBesideTheFirst() throws IOException {
        create(ONE);
        create(TWO);
        assertThat(Files.readString(state.resolve("namespaces")))
                .contains("-turtle1\n")
                .contains("-turtle2\n");
    }

    @Test
    void aNetworkThatThisMachineIsOnAlreadyIsLeftAlone(@TempDir Path other) {
        create(ONE);
        var second = new NetnsDriver(other);
        assertThatThrownBy(() -> second.create(List.of(TWO), _ -> {}))
                .isInstanceOf(LabException.class)
                .hasMessageContaining("is on 10.231.7.0/24 already")
                .hasMessageContaining("lab.yaml");
        second.destroy(List.of(TWO));
    }

    @Test
    void nodesMustBeOnOneNetwork() {
        var far = new NodeSpec("turtle3", "127.0.0.14", "10.231.8.4");
        assertThatThrownBy(() -> create(ONE, far))
                .hasMessageContaining("turtle3: vm address 10.231.8.4 is not on the network");
    }
}
