package turtlelab.labctl.fault;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fixture.FakeLabFixture;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;

class SupportedFaultsTest extends FakeLabFixture {

    @ParameterizedTest
    @ValueSource(strings = {"disk-slow all", "disk-full leader", "disk-error leader", "power-loss all"})
    void etcdOnMachinesTakesAFaultThatOnlyTurtledDrawsAtRandom(String words) {
        var fault = FaultSpec.parse(words);

        assertThat(onMachines(Engine.ETCD).unsupportedReason(fault)).isEmpty();
        assertThat(onMachines(Engine.ETCD).allowsAtRandom(fault)).isFalse();
        assertThat(onMachines(Engine.TURTLED).allowsAtRandom(fault)).isTrue();
    }

    private SupportedFaults onMachines(Engine engine) {
        return new SupportedFaults(LiveLab.on(
                LabFile.defaults().withDriver("vagrant").withEngine(engine), new LabFolder(folder.resolve(".lab"))));
    }

    @Test
    void aPowerLossOfLocalEtcdPointsToMachines() throws Exception {
        up(1);

        assertRefused(() -> provider.faults().add(FaultSpec.parse("power-loss all"), true), "etcd on machines");
    }

    @Test
    void aMemoryLimitWorksOnMachinesButNotInContainers() {
        var fault = FaultSpec.parse("memory-limit leader 200M");
        assertThat(onMachines(Engine.ETCD).unsupportedReason(fault)).isEmpty();
        var containers = LiveLab.on(LabFile.defaults().withDriver("docker"), new LabFolder(folder.resolve(".lab")));
        assertThat(new SupportedFaults(containers).unsupportedReason(fault).orElseThrow())
                .contains("on Linux with prlimit");
    }
}
