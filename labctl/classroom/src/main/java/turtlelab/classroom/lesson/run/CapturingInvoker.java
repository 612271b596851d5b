package turtlelab.classroom.lesson.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import turtlelab.classroom.command.CommandInterpreter;
import turtlelab.common.base.StdStreams;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.Terminal;

/** A runner of an exercise's labctl commands, without the participant's endpoints and credentials. */
public record CapturingInvoker(CommandInterpreter invoker, CliSession session) {
    /** Runs a command with this standard input, and captures its output. */
    public ExerciseEnvironment.CommandResult run(List<String> args, String input) {
        var output = new ByteArrayOutputStream();
        var print = new PrintStream(output, true, UTF_8);
        var environment = new HashMap<>(session.environment());
        // etcdctl rejects a flag beside its variable.
        boolean keepsTimeouts = args.stream().noneMatch(it -> it.contains("-timeout"));
        environment.keySet().removeIf(it -> it.startsWith("ETCDCTL_") && !(keepsTimeouts && it.endsWith("_TIMEOUT")));
        var streams = new StdStreams(new ByteArrayInputStream(input.getBytes(UTF_8)), print, print);
        var quiet = session.with(streams, Terminal.none()).with(environment);
        return new ExerciseEnvironment.CommandResult(invoker.call(quiet, args), output.toString(UTF_8));
    }
}
