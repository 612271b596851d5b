package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.FaultInjector;
import turtlelab.labctl.fault.action.KillFault;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabMembership;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeHealth;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ProgressReporter;

/** Tests with real etcd processes that labctl's assumptions about nodes also hold for etcd. */
@NeedsEtcd
class EtcdLabIT {

    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(60);

    @TempDir
    Path folder;

    private final TestNetwork network = TestNetwork.allocate();
    private LiveLab lab;

    @BeforeEach
    void open() {
        var state = new LabFolder(folder.resolve(".lab"));
        lab = LiveLab.on(TestLabs.threeTurtles(network).withNodes(1), state);
    }

    @AfterEach
    void down() throws InterruptedException {
        if (lab != null) {
            new DownAction(lab, ProgressReporter.silent(), TestTimeouts.ofSeconds(10)).run();
            assertThat(Files.exists(folder.resolve(".lab"))).isFalse();
        }
    }

    @Test
    void aLabIsCreatedGrownBrokenAndHealed() throws InterruptedException {
        new UpAction(lab, ProgressReporter.silent(), TIMEOUT).run();
        assertThat(new ClusterProbe(lab).settle(TIMEOUT).leader()).isPresent();
        var second = new LabProvider(lab, ProgressReporter.silent(), TIMEOUT).add("turtle2", true, Duration.ZERO);
        eventually("all nodes are healthy", () -> new ClusterProbe(lab).probe(), LabStatus::allHealthy);

        var kill = new KillFault(lab, second);
        kill.inject();
        eventually(
                "turtle1 is unhealthy and turtle2 is stopped",
                () -> new ClusterProbe(lab)
                        .probe().reports().stream().map(NodeReport::health).toList(),
                List.of(NodeHealth.UNHEALTHY, NodeHealth.STOPPED)::equals);
        new StartAction(lab, ProgressReporter.silent(), TIMEOUT).run(List.of(kill.node()));
        eventually("all nodes are healthy", () -> new ClusterProbe(lab).probe(), LabStatus::allHealthy);
    }

    @Test
    void aWipedNodeThatWasRemovedAndAddedAgainJoinsAtItsStart() throws InterruptedException {
        lab = lab.withSpec(TestLabs.threeTurtles(network));
        new UpAction(lab, ProgressReporter.silent(), TIMEOUT).run();
        var node = lab.spec().node("turtle3");
        var faults = new FaultInjector(lab, ProgressReporter.silent());
        faults.add(FaultSpec.parse("wipe turtle3"), true);
        var leader =
                new ClusterProbe(lab).settle(TIMEOUT).leader().orElseThrow().node();
        var changer = new MemberEditor(lab, lab.client(leader));
        changer.remove(findMember(changer, node));
        var added = changer.add(node, false);

        new StartAction(lab, ProgressReporter.silent(), TIMEOUT).run(List.of(node));

        eventually("all nodes are healthy", () -> new ClusterProbe(lab).probe(), LabStatus::allHealthy);
        assertThat(faults.active()).isEmpty();
        faults.healOwn();
        assertThat(findMember(changer, node).id()).isEqualTo(added.id());
    }

    private static RemoteMember findMember(MemberEditor changer, NodeSpec node) {
        return new LabMembership(changer.lab(), node, changer.client().members().orThrow())
                .memberOf(node)
                .orElseThrow();
    }
}
