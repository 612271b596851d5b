package turtlelab.labctl.fault.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.common.fixture.Eventually;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fixture.FakeLabFixture;

class LabPollerTest extends FakeLabFixture {
    private final List<String> events = new CopyOnWriteArrayList<>();

    @AutoClose
    private LabPoller poller;

    /** A listener for the faults and the third node. Its threads never poll again, so that the test decides when. */
    private final class Recorder implements LabListener, NodeListener {
        @Override
        public void awaitFaultPoll() throws InterruptedException {
            new CountDownLatch(1).await();
        }

        @Override
        public void awaitProcessPoll() throws InterruptedException {
            events.add("waiting");
            awaitFaultPoll();
        }

        @Override
        public Optional<NodeListener> listenTo(NodeSpec node) {
            return node.name().equals("turtle3") ? Optional.of(this) : Optional.empty();
        }

        @Override
        public void onFault(FaultEvent event) {
            events.add(event.kind() + " " + event.fault().id());
        }

        @Override
        public void onChange(ProcessEvent event) {
            events.add((event.kind() + " " + event.explanation()).replace(" NONE", ""));
        }

        @Override
        public void onError(RuntimeException failure) {
            events.add("error");
        }

        @Override
        public void close() {
            events.add("closed");
        }
    }

    @BeforeEach
    void createLab() throws InterruptedException {
        up(3);
    }

    private void startPolling() {
        poller = new LabPoller(() -> lab, new Recorder());
        Eventually.eventually("the first lookup", () -> events.remove("waiting"), it -> it);
    }

    private void assertNext(String... expected) throws InterruptedException {
        poller.pollLab();
        lab.time().pause(Duration.ofMillis(1));
        poller.pollProcesses(_ -> true);
        assertThat(events).containsExactly(expected);
        events.clear();
    }

    private void inject(String spec) throws InterruptedException {
        provider.faults().add(FaultSpec.parse(spec), true);
    }

    @Test
    void aFaultExplainsOneExitEvenIfItCameAndWentBetweenTwoPolls() throws Exception {
        startPolling();
        inject("kill turtle3");
        provider.faults().healOwn();
        assertNext("INJECTED 1", "ENDED 1", "HEALED 1", "EXITED FAULT", "STARTED");
        inject("kill turtle2");
        kill(3);
        assertNext("INJECTED 2", "EXITED");
        assertNext();
    }

    @Test
    void aPauseFaultExplainsNoExit() throws Exception {
        startPolling();
        provider.node(node(3)).pause();
        assertNext("PAUSED");
        provider.node(node(3)).resume();
        assertNext("RESUMED");
        inject("pause turtle3");
        assertNext("INJECTED 1", "PAUSED FAULT");
        kill(3);
        assertNext("EXITED");
    }

    @Test
    void anExitDuringHealingIsNotTheFaultsOwn() throws Exception {
        inject("kill turtle3");
        startPolling();
        assertNext("FOUND 1", "FOUND_STOPPED");
        driver.dying.add("turtle3");
        assertFails(provider.faults()::healOwn, "not healed");
        driver.dying.clear();
        lab.launch(node(3));
        assertNext("ENDED 1", "STARTED");
        kill(3);
        assertNext("EXITED HEALING");
    }

    @Test
    void aHiddenFaultExplainsAnExitButIsNotReported() throws Exception {
        startPolling();
        provider.faults().addHidden(FaultSpec.parse("kill turtle3"));
        assertNext("EXITED FAULT");
    }

    @Test
    void aLostMachineIsNoCrashAndARemovedNodeIsLeftAlone() throws Exception {
        startPolling();
        driver.poweredOff.add("turtle3");
        assertNext("EXITED UNOBSERVABLE");
        lab.remove(node(3));
        assertNext("closed");
    }

    @Test
    void aDamagedFaultFileIsReportedOnceAndThePollingGoesOn() throws Exception {
        startPolling();
        Files.writeString(Files.createDirectories(lab.faultDaemon().path()).resolve("faults.json"), "{");
        kill(3);
        assertNext("error", "EXITED");
    }
}
