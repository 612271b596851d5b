package turtlelab.features.lab;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.lab.LiveLab;

/** The named clients that a scenario's processes are in its lab. */
public final class ScenarioClients {
    private final Map<String, String> byProcess = new HashMap<>();

    /**
     * The client's name: the process's own, if faults can name that and the user has not taken it.
     */
    public String nameOf(String process, LiveLab lab) {
        var endpoints = new ClientEndpoints(lab);
        var taken = endpoints.names();
        return byProcess.computeIfAbsent(
                process,
                _ -> Stream.concat(
                                Stream.of(process.toLowerCase(Locale.ROOT)),
                                IntStream.rangeClosed(1, 2 * ClientEndpoints.MAX_CLIENTS)
                                        .mapToObj(it -> "process-" + it))
                        .filter(it -> endpoints.isValidName(it) && !taken.contains(it))
                        .findFirst()
                        .orElseThrow());
    }

    void closeAll(LiveLab lab) throws InterruptedException {
        if (!byProcess.isEmpty()) {
            new ClientEndpoints(lab).close(byProcess.values());
            byProcess.clear();
        }
    }
}
