package turtlelab.labctl.fault.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.MachineState;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fixture.FakeLabFixture;
import turtlelab.labctl.lab.LiveLab;

class NodeReconcilerTest extends FakeLabFixture implements NodeUpdater.Injector<String> {

    private final List<String> applied = new ArrayList<>();
    private Optional<String> wanted = Optional.of("rules");
    private NodeReconciler reconciler;

    @BeforeEach
    void injectFault() throws InterruptedException {
        up(1);
        driver.machines = MachineState.runningSince(1);
        reconciler = new NodeReconciler(List.of(new NodeUpdater<>(this, List.of())), lab.time());
        reconcile();
    }

    @Override
    public FaultKind.Effect effect() {
        return FaultKind.Effect.DROP;
    }

    @Override
    public Optional<String> desired(LiveLab lab, NodeSpec node, EffectiveFaults effective) {
        return wanted;
    }

    @Override
    public boolean apply(LiveLab lab, NodeSpec node, Optional<NodeProcess> daemon, Optional<String> state) {
        return applied.add(state.orElse("none"));
    }

    private Optional<MachineLostException> reconcile() {
        reconciler.refresh(lab, new FaultStore.Contents(wanted.isPresent() ? 1 : 2, 0, List.of()));
        return reconciler.reconcile(lab, node(1), new EffectiveFaults(List.of(), 0));
    }

    @Test
    void aLostMachineIsCalledLessAndLessAndIsHealedWhenItReturns() throws Exception {
        driver.poweredOff.add("turtle1");
        wanted = Optional.empty();
        var failures = new HashSet<MachineLostException>();
        for (int second = 0; second < 120; second++) {
            failures.add(reconcile().orElseThrow());
            lab.time().pause(Duration.ofSeconds(1));
        }
        assertThat(failures).hasSize(8);

        driver.poweredOff.clear();
        driver.machines = MachineState.runningSince(2);
        assertThat(reconcile()).isEmpty();
        assertThat(applied).containsExactly("rules", "none");
    }

    @Test
    void aRestoredMachineGetsTheCurrentFaultsAlthoughItsProcessIsTheSame() throws Exception {
        driver.machines = MachineState.runningSince(2);
        reconcile();
        reconcile();
        assertThat(applied).containsExactly("rules", "rules");

        wanted = Optional.empty();
        reconcile();
        driver.machines = MachineState.runningSince(3);
        reconcile();
        assertThat(applied).containsExactly("rules", "rules", "none", "none");
    }
}
