package turtlelab.features.lab;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import turtlelab.features.base.Waits;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.fault.control.RelayControlClient;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.outage.OutageOptions;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.timeline.recorder.ClientRecorder;

/** The named clients that a scenario's processes are in its lab, with the recording of their traffic. */
public final class ScenarioClients {
    private final Map<String, String> byProcess = new ConcurrentHashMap<>();
    private final List<String> changingPrefixes = new ArrayList<>();
    private final List<String> rewrittenPrefixes = new ArrayList<>();
    private final List<Consumer<String>> commands = new ArrayList<>();
    private Optional<ClientRecorder> recorder = Optional.empty();

    /** Makes ready for a new run of this client's process, whose endpoints are open. */
    public void prepareStart(String client, ScenarioLab lab) {
        startRecording(lab);
        try (var daemon = new RelayControlClient(lab.live().faultDaemon())) {
            daemon.forgetSession(client);
        } catch (IOException _) { // the recorder notes on the timeline that the daemon does not report
            return;
        }
    }

    /** Starts the recording, unless it runs or the scenario has no process. */
    void startRecording(ScenarioLab lab) {
        if (recorder.isEmpty() && !byProcess.isEmpty()) {
            recorder = Optional.of(new ClientRecorder(lab::live, lab.timeline(), this::findProcess));
        }
    }

    void stopRecording() {
        recorder.ifPresent(ClientRecorder::close);
        recorder = Optional.empty();
    }

    /** Runs an action without labctl's own watches, for which etcd would delay a graceful stop. */
    void runUnwatched(Waits.Blocking action) throws InterruptedException {
        recorder.ifPresent(it -> it.keys().stop());
        try {
            action.run();
        } finally {
            recorder.ifPresent(it -> it.keys().start());
        }
    }

    /** Makes keys with this prefix change during each later outage of the scenario. */
    public void changeDuringOutages(String prefix) {
        changingPrefixes.add(prefix);
    }

    /** Makes keys with this prefix get their present values again during each later outage. */
    public void rewriteDuringOutages(String prefix) {
        rewrittenPrefixes.add(prefix);
    }

    /** Makes a command run during each later outage. It takes the endpoints of the nodes that are not isolated. */
    public void runDuringOutages(Consumer<String> command) {
        commands.add(command);
    }

    OutageOptions outageOptions(Consumer<String> beforeWrite, Duration timeout) {
        return new OutageOptions(
                List.copyOf(changingPrefixes),
                List.copyOf(rewrittenPrefixes),
                beforeWrite,
                List.copyOf(commands),
                timeout);
    }

    /** Returns once the timeline has the traffic and the changes of keys so far. */
    public void updateTimeline() throws InterruptedException {
        if (recorder.isPresent()) {
            recorder.get().update();
        }
    }

    public Optional<String> findProcess(String client) {
        return byProcess.entrySet().stream()
                .filter(it -> it.getValue().equals(client))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /**
     * The client's name: the process's own, if faults can name that and the user has not taken it.
     */
    public String nameOf(String process, LiveLab lab) {
        var endpoints = new ClientEndpoints(lab);
        var taken = endpoints.names();
        if (!byProcess.containsKey(process)) {
            var name = process.toLowerCase(Locale.ROOT);
            for (int number = 1; !endpoints.isValidName(name) || taken.contains(name); number++) {
                name = "process-" + number;
            }
            byProcess.put(process, name);
        }
        return Objects.requireNonNull(byProcess.get(process));
    }

    /** The processes on whose connections this fault is. */
    List<String> processesUnder(Fault fault) {
        return byProcess.entrySet().stream()
                .filter(it -> fault.touches(it.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    void closeAll(LiveLab lab) throws InterruptedException {
        changingPrefixes.clear();
        rewrittenPrefixes.clear();
        commands.clear();
        if (!byProcess.isEmpty()) {
            new ClientEndpoints(lab).close(byProcess.values());
            byProcess.clear();
        }
    }
}
