package turtlelab.features.lab;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.lab.LiveLab;

/** The named clients that a scenario's processes are in its lab. */
public final class ScenarioClients {
    private final Map<String, String> byProcess = new ConcurrentHashMap<>();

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
        if (!byProcess.isEmpty()) {
            new ClientEndpoints(lab).close(byProcess.values());
            byProcess.clear();
        }
    }
}
