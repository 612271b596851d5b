package turtlelab.node.differential;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.RealComponents;

/** The distribution's etcdctl, unmodified, against one server. */
public record OracleEtcdctl(String url) {
    private static final int SECONDS = TestTimeouts.seconds(60);

    /** The default timeouts of two and five seconds are too short on a loaded machine. */
    private static final List<String> TIMEOUT_FLAGS = List.of("--dial-timeout=20s", "--command-timeout=20s");

    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");

    /** Returns stdout, stderr and any non-zero exit code. */
    public String run(String args, String input) throws Exception {
        var command = new ArrayList<>(List.of(RealComponents.etcdctl(), "--endpoints", url));
        command.addAll(TIMEOUT_FLAGS);
        WORD.matcher(args)
                .results()
                .map(word -> word.group(1) != null ? word.group(1) : word.group(2))
                .forEach(command::add);
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("ETCDCTL_API", "3");
        var process = builder.start();
        try (var stdin = process.getOutputStream()) {
            stdin.write(input.getBytes(StandardCharsets.UTF_8));
        }
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (!process.waitFor(SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            return "(does not end)";
        }
        var printed = withoutLog(output);
        return process.exitValue() == 0 ? printed : printed + "\nexit " + process.exitValue();
    }

    /** Removes the client library's JSON log lines, which contain times and addresses. */
    private static String withoutLog(String output) {
        return output.lines()
                .filter(line -> !line.startsWith("{\"level\":"))
                .reduce((a, b) -> a + "\n" + b)
                .orElse("");
    }
}
