package turtlelab.labctl.cli.incident;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import turtlelab.common.base.StdStreams;
import turtlelab.labctl.cli.support.CommandInvoker;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.Seat;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.Terminal;
import turtlelab.labctl.teach.incident.scenario.LabctlInvoker;

/** A runner of labctl commands on one lab, which ignores variables that point to other clusters. */
record ScopedLabctl(CommandInvoker invoker, CliSession session) implements LabctlInvoker {
    /** On a busy machine the first call of a new JVM exceeds etcdctl's default timeouts. */
    private static final Map<String, String> TIMEOUTS =
            Map.of("ETCDCTL_DIAL_TIMEOUT", "30s", "ETCDCTL_COMMAND_TIMEOUT", "30s");

    /** A runner for this lab that uses these streams. */
    static ScopedLabctl of(LabOptions options, LabFolder folder, StdStreams streams) {
        var own = options.session();
        var environment = new HashMap<>(own.environment());
        environment.keySet().removeIf(it -> it.startsWith("ETCDCTL_") || it.equals(Seat.VARIABLE));
        environment.putAll(TIMEOUTS);
        folder.seat().ifPresent(it -> environment.put(Seat.VARIABLE, it.toString()));
        var session =
                own.with(streams, streams.equals(own.streams()) ? own.terminal() : Terminal.none())
                        .with(environment)
                        .in(folder.path().resolveSibling(""));
        return new ScopedLabctl(options.invoker(), session);
    }

    /** Streams that write to the transcript, and have empty input. */
    static StdStreams into(ByteArrayOutputStream transcript) {
        var out = new PrintStream(transcript, true, UTF_8);
        return new StdStreams(InputStream.nullInputStream(), out, out);
    }

    @Override
    public int run(List<String> args) {
        return invoker.call(session, args);
    }

    /** Prints the command, then runs it. */
    int echoAndRun(List<String> args) {
        session.streams().out().println("$ labctl " + String.join(" ", args));
        return run(args);
    }
}
