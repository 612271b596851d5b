package turtlelab.junit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A running {@code labctl temporary}, which removes its lab when this JVM's pipe to it closes. */
record TemporaryLabProcess(LabctlProcess process, Map<String, String> variables) {

    private static final String USER = "ETCDCTL_USER";
    private static final Pattern VARIABLE = Pattern.compile("(?m)^((?:LAB|ETCDCTL)_[A-Z]+)=(.*)$");
    private static final Pattern COMPLETE = Pattern.compile("(?m)^(?:LAB|ETCDCTL)_[A-Z]+=.*\n\n");

    /** Returns once the cluster is healthy. */
    static TemporaryLabProcess start(List<String> arguments) {
        var process = LabctlProcess.start(arguments, Map.of());
        var variables = new HashMap<String, String>();
        VARIABLE.matcher(process.awaitOutput(COMPLETE))
                .results()
                .forEach(it -> variables.put(it.group(1), it.group(2)));
        return new TemporaryLabProcess(process, Map.copyOf(variables));
    }

    /** The items of a comma-separated variable. */
    List<String> values(String name) {
        return List.of(variables.getOrDefault(name, "").split(",", -1));
    }

    /** Runs a command on this lab. */
    LabctlProcess.Result run(List<String> command) {
        var arguments = new ArrayList<>(List.of("--lab=" + variables.get("LAB_DIR")));
        arguments.addAll(command);
        var login = variables.get(USER);
        return LabctlProcess.start(arguments, login == null ? Map.of() : Map.of(USER, login))
                .finish();
    }

    TemporaryLabProcess withLogin(String login) {
        var all = new HashMap<>(variables);
        all.put(USER, login);
        return new TemporaryLabProcess(process, Map.copyOf(all));
    }

    void close() {
        process.finish().requireSuccess();
    }
}
