package turtlelab.labctl.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Clock;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.lab.preflight.Diagnostic;

class DoctorIT {

    @TempDir
    Path folder;

    private final TestNetwork network = TestNetwork.allocate();

    private List<Diagnostic> examine(LabSpec lab, ProgramLocator programLocator) {
        var host = new LiveLab.HostContext(programLocator, Clock.SYSTEM);
        var state = new LabFolder(folder.resolve(LabFolder.NAME));
        return new Doctor(new LiveLab(lab, state, new RecordingDriver(), host), Map.of()).examine();
    }

    private ProgramLocator withEtcd() {
        return TestLabs.surroundings(folder).programLocator();
    }

    @Test
    void aFreshMachineHasNoProblem() {
        var findings = examine(TestLabs.threeTurtles(network), withEtcd());
        assertThat(findings).noneMatch(Diagnostic::isProblem);
        assertThat(findings).extracting(Diagnostic::what).contains("turtle1: " + network.address(2) + ":2379 is free");
    }

    @Test
    void aPortInUseIsReportedWithItsOwner() throws IOException {
        var address = InetAddress.getByName(network.address(3));
        try (var _ = new ServerSocket(2380, 1, address)) {
            var problems = examine(TestLabs.threeTurtles(network), withEtcd()).stream()
                    .filter(Diagnostic::isProblem)
                    .toList();
            assertThat(problems).hasSize(1);
            assertThat(problems.getFirst().what())
                    .startsWith("turtle2: " + network.address(3) + ":2380 is held by process")
                    .contains(String.valueOf(ProcessHandle.current().pid()));
        }
    }

    @Test
    void aMissingEngineIsAProblemWithAFix() {
        var nothing = new ProgramLocator(Optional.empty(), List.of());
        var findings = examine(TestLabs.threeTurtles(network).withEngine(Engine.ETCD), nothing);
        assertThat(findings)
                .filteredOn(Diagnostic::isProblem)
                .singleElement()
                .satisfies(it -> assertThat(it.fix()).contains("--engine etcd@3.5"));
    }
}
