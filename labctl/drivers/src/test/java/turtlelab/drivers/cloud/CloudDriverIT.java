package turtlelab.drivers.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.RecordingClock;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;

/** Tests against an in-memory cloud and a fake ssh that records its arguments. */
class CloudDriverIT {
    private static final NodeSpec ONE = new NodeSpec("etcd-1", "127.0.0.11", "10.9.0.11");
    private static final NodeSpec TWO = new NodeSpec("etcd-2", "127.0.0.12", "10.9.0.12");
    private static final Instant START = Instant.parse("2026-11-26T22:30:00Z");

    @TempDir
    Path folder;

    @TempDir
    Path bin;

    private final List<String> told = new ArrayList<>();
    private final RecordingClock time = new RecordingClock();
    private FakeEc2 cloud;

    @BeforeEach
    void open() throws IOException {
        cloud = new FakeEc2(time);
        try (var script = CloudDriverIT.class.getResourceAsStream("ssh")) {
            Files.copy(script, bin.resolve("ssh"));
        }
        Files.setPosixFilePermissions(bin.resolve("ssh"), PosixFilePermissions.fromString("rwxr-xr-x"));
        profile("");
    }

    @AfterEach
    void close() {
        cloud.close();
    }

    private void profile(String more) throws IOException {
        Files.writeString(folder.resolve("cloud.yaml"), """
                api: %s
                region: eu-test-1
                image: ami-7
                type: t3.small
                key: lab
                key-file: /keys/lab.pem
                subnet: subnet-7
                groups: [sg-1, sg-2]
                zone: eu-test-1a
                disk: 20
                %s
                """.formatted(cloud.url(), more));
    }

    private CloudDriver driver() {
        var environment = Map.of(
                "PATH", bin.toString(),
                "AWS_ACCESS_KEY_ID", "AKID",
                "AWS_SECRET_ACCESS_KEY", "secret");
        return new CloudDriver(
                folder.resolve(".lab"), environment, new Ec2Client.Clocks(() -> START.plusNanos(time.nanos()), time));
    }

    @Test
    void eachNodeIsLaunchedOnceWithTheFullProfileAndAwaitedUntilSshWorks() throws IOException {
        driver().create(List.of(ONE, TWO), told::add);
        driver().create(List.of(ONE, TWO), told::add); // idempotent
        assertThat(cloud.states()).containsExactly("etcd-1 running", "etcd-2 running");

        assertThat(first().order)
                .containsEntry("ImageId", "ami-7")
                .containsEntry("InstanceType", "t3.small")
                .containsEntry("KeyName", "lab")
                .containsEntry("SubnetId", "subnet-7")
                .containsEntry("SecurityGroupId.1", "sg-1")
                .containsEntry("SecurityGroupId.2", "sg-2")
                .containsEntry("Placement.AvailabilityZone", "eu-test-1a")
                .containsEntry("BlockDeviceMapping.1.Ebs.VolumeSize", "20")
                .containsEntry("PrivateIpAddress", "10.9.0.11")
                .containsEntry("TagSpecification.1.Tag.1.Value", "etcd-1");

        assertThat(Files.readString(bin.resolve("commands")))
                .contains("-l ec2-user -oIdentitiesOnly=yes -i /keys/lab.pem 10.9.0.11 -- sudo");
        assertThat(told).contains("etcd-2: i-0002 runs at 10.9.0.12");
        assertThat(driver().location(TWO).address()).isEqualTo("10.9.0.12");
    }

    @Test
    void aPublicAddressIsUsedIfPresent() throws IOException {
        profile("public-address: true");
        var driver = driver();
        driver.create(List.of(ONE), told::add);
        assertThat(driver.endpoint(ONE, 2379)).isEqualTo("192.0.2.80:2379");
        assertThat(Files.readString(bin.resolve("commands"))).contains(" 192.0.2.80 -- ");
    }

    @Test
    void instancesOfAKilledLabctlAreFoundByTagAndTerminated() {
        driver().create(List.of(ONE, TWO), told::add);
        driver().destroy(List.of(ONE));
        assertThat(cloud.states()).containsExactly("etcd-1 terminated", "etcd-2 running");
        driver().create(List.of(ONE), told::add); // a new launch request
        assertThat(cloud.states()).containsExactly("etcd-1 terminated", "etcd-2 running", "etcd-1 running");
        driver().destroy(List.of(ONE, TWO));
        assertThat(cloud.states()).allMatch(it -> it.endsWith("terminated"));
        driver().destroy(List.of(ONE, TWO)); // idempotent
        assertThat(folder.resolve(".lab")).isEmptyDirectory();
    }

    @Test
    void anotherLabsInstancesAreLeftAlone() throws IOException {
        driver().create(List.of(ONE), told::add);
        Files.writeString(folder.resolve(".lab/cloud-tag"), "another lab");
        Files.delete(folder.resolve(".lab/cloud-orders"));
        driver().destroy(List.of(ONE));
        assertThat(cloud.states()).containsExactly("etcd-1 running");
    }

    @Test
    void throttledCallsAreRetriedAndApiErrorsAreReported() {
        cloud.busy = 3;
        driver().create(List.of(ONE), told::add);
        assertThat(cloud.states()).containsExactly("etcd-1 running");
        cloud.refusal = "The image id '[ami-7]' does not exist";
        assertFails(TWO)
                .hasMessage(
                        "the cloud refuses RunInstances: InvalidAMIID.NotFound: The image id '[ami-7]' does not exist");
        cloud.busy = 99;
        assertFails(TWO).hasMessageContaining("RequestLimitExceeded");
        cloud.close();
        assertFails(TWO).hasMessageContaining("cannot be reached");
    }

    @Test
    void aBootFailureIsReportedWithItsReason() {
        cloud.endsWhileBooting = "Client.VolumeLimitExceeded";
        assertFails(ONE).hasMessage("the instance of etcd-1 did not come up: Client.VolumeLimitExceeded");
    }

    @Test
    void waitingForSshTimesOut() throws IOException {
        Files.createFile(bin.resolve("closed"));
        assertFails(ONE)
                .hasMessageStartingWith("etcd-1 is not reachable over ssh as ec2-user after 300 s")
                .hasMessageContaining("no public address")
                .hasMessageContaining("public-address: true");
    }

    @Test
    void aNodeWithoutAnInstanceIsUnreachable() {
        assertThatThrownBy(() -> driver().shell(ONE).run(ShellCommand.of("true")))
                .isInstanceOf(MachineLostException.class)
                .hasMessage("no instance of etcd-1 is running: `labctl up` creates it");
        assertThat(cloud.paths).isEmpty();
    }

    @Test
    void whatIsMissingIsNamed() throws IOException {
        assertThat(CloudDriver.unmetRequirement(Map.of()))
                .contains("no AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY: set them");
        profile("colour: red");
        assertThatThrownBy(this::driver)
                .isInstanceOf(LabException.class)
                .hasMessageContaining("cloud.yaml:")
                .hasMessageContaining("colour");
        Files.delete(folder.resolve("cloud.yaml"));
        assertThatThrownBy(this::driver)
                .isInstanceOf(LabException.class)
                .hasMessageContaining("no cloud.yaml beside the lab's file");
    }

    @Test
    void downTerminatesInstancesThatAreNotListedYet() {
        Consumer<String> ctrlC = line -> {
            if (line.startsWith("etcd-2")) {
                throw new IllegalStateException("broken off");
            }
        };
        assertThatThrownBy(() -> driver().create(List.of(ONE, TWO), ctrlC)).hasMessage("broken off");
        assertThat(first().isListed()).isFalse();
        driver().destroy(List.of(ONE, TWO));
        assertThat(cloud.states()).containsExactly("etcd-1 terminated");
    }

    @Test
    void aLostResponseCreatesNoSecondInstance() {
        cloud.unanswered = 2;
        up(ONE);
        assertThat(cloud.states()).containsExactly("etcd-1 running");
    }

    @Test
    void anUnacknowledgedLaunchIsStillTerminated() {
        cloud.unanswered = 99;
        assertFails(ONE).hasMessageContaining("cannot be reached");
        assertThat(folder.resolve(".lab/cloud-orders"))
                .content()
                .contains(first().order.get("ClientToken"));
        driver().destroy(List.of(ONE));
        assertThat(cloud.states()).containsExactly("etcd-1 terminated");
    }

    @Test
    void aRejectedLaunchIsNotAwaited() {
        assertFails(new NodeSpec("etcd-1", "127.0.0.11", "10.9.0.2")).hasMessageContaining("reserved");
        driver().destroy(List.of(ONE));
        assertThat(time.pauses).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT0S", "PT10M", "PT12H"})
    void anExternallyTerminatedInstanceIsReplacedWithANewHostKey(Duration later) {
        up(ONE);
        first().begin("shutting-down");
        time.pause(later);
        up(ONE);
        assertThat(cloud.states()).containsExactly("etcd-1 terminated", "etcd-1 running");
        assertThat(driver().sshArgs(ONE)).contains("-oHostKeyAlias=i-0002");
    }

    @Test
    void aStoppedInstanceIsStarted() {
        up(ONE);
        first().begin("stopping");
        up(ONE);
        assertThat(cloud.states()).containsExactly("etcd-1 running");
    }

    @Test
    void anUnterminatedInstanceIsReportedAndStaysRecorded() {
        up(ONE, TWO);
        first().isProtected = true;
        assertThatThrownBy(() -> driver().destroy(List.of(ONE, TWO))).hasMessageContaining("OperationNotPermitted");
        assertThat(cloud.states()).containsExactly("etcd-1 running", "etcd-2 shutting-down");
        first().isProtected = false;
        first().hangs = true;
        assertThatThrownBy(() -> driver().destroy(List.of(ONE, TWO)))
                .hasMessageContaining("may still cost money: [etcd-1 (i-0001)]");
        assertThat(folder.resolve(".lab/cloud-orders")).content().contains("i-0001");
    }

    @Test
    void anUntaggedInstanceIsStillTerminated() {
        up(ONE);
        first().order.remove("TagSpecification.1.Tag.2.Value");
        time.pause(Duration.ofDays(1));
        driver().destroy(List.of(ONE));
        assertThat(cloud.states()).containsExactly("etcd-1 terminated");
    }

    @Test
    void aLabOfTheFirstFormatHasOnlyItsTagAndKeepsItsInstances() throws IOException {
        up(ONE);
        Files.delete(folder.resolve(".lab/cloud-orders"));
        Files.writeString(folder.resolve(".lab/cloud-tag"), first().tag(2));
        up(ONE);
        driver().destroy(List.of(ONE));
        assertThat(cloud.states()).containsExactly("etcd-1 terminated");
    }

    @Test
    void changingTheApiDoesNotMarkInstancesAsGone() throws IOException {
        up(ONE);
        api(cloud.url() + "/other");
        assertThatThrownBy(() -> driver().destroy(List.of(ONE)))
                .hasMessageContaining("instances are at " + cloud.url() + ":");
    }

    @Test
    void requestsAreSentAndSignedForTheConfiguredUrl() throws IOException {
        api(cloud.url() + "/services/compute");
        up(ONE);
        assertThat(cloud.paths).containsOnly("/services/compute");
        assertThat(Ec2Transport.host(URI.create("https://a.test:443"))).isEqualTo("a.test");
        assertThat(Ec2Transport.host(URI.create("http://a.test:443"))).isEqualTo("a.test:443");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/dev/sda1", "/dev/xvda", "/dev/sdf"})
    void noVolumeOutlivesItsInstanceWhateverTheImageSays(String device) {
        cloud.imageVolumes.clear();
        cloud.imageVolumes.put(device, false);
        up(ONE);
        assertThat(cloud.keptVolumes(first())).isEmpty();
    }

    @Test
    void credentialsThatMayNotDescribeImagesStillLaunchWithAWarning() {
        cloud.mayDescribeImages = false;
        up(ONE);
        assertThat(cloud.states()).containsExactly("etcd-1 running");
        assertThat(told).anyMatch(it -> it.matches("etcd-1: .*may outlive.*DescribeImages.*"));
    }

    private void api(String url) throws IOException {
        var file = folder.resolve("cloud.yaml");
        Files.writeString(file, Files.readString(file).replace(cloud.url(), url));
    }

    private void up(NodeSpec... nodes) {
        driver().create(List.of(nodes), told::add);
    }

    private FakeInstance first() {
        return cloud.instances.getFirst();
    }

    private AbstractThrowableAssert<?, ? extends Throwable> assertFails(NodeSpec node) {
        return assertThatThrownBy(() -> driver().create(List.of(node), told::add))
                .isInstanceOf(LabException.class);
    }
}
