package turtlelab.labctl.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import turtlelab.classroom.lesson.run.CommandCapture;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.CommandLog;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.CliSession;

/** A wrapper that runs a command, and records it if a lesson or an incident needs that. */
final class CommandRecorder {
    private static final String SECRET = "--(user|password|new-user-password|key)|-u";

    private CommandRecorder() {}

    static int run(CliSession session, List<String> args, ToIntFunction<CliSession> command) {
        var folder = LabFolder.beside(labFileArgument(args).orElseGet(session::labFile), session.seat());
        if (args.isEmpty() || !CommandLog.hasReaders(folder)) {
            return command.applyAsInt(session);
        }
        long began = FaultStore.now();
        int exit = CommandCapture.isWanted(folder, args, session.environment())
                ? runCaptured(session, folder, args, command)
                : command.applyAsInt(session);
        CommandLog.append(folder, new CommandLog.Entry(began, FaultStore.now() - began, redact(args), exit));
        return exit;
    }

    private static int runCaptured(
            CliSession session, LabFolder folder, List<String> args, ToIntFunction<CliSession> command) {
        var capture = new CommandCapture(folder, redact(args), session.environment());
        Supplier<Optional<LiveLab>> lab = () -> folder.recorded().map(it -> live(it, folder, session));
        int exit = command.applyAsInt(session.with(capture.begin(session.streams(), lab), session.terminal())
                .with(capture.environment()));
        capture.end(exit, lab);
        return exit;
    }

    private static LiveLab live(LabSpec lab, LabFolder folder, CliSession session) {
        var driver = session.drivers().open(lab.driver(), folder.path());
        return new LiveLab(lab, folder, driver, session.context());
    }

    private static Optional<Path> labFileArgument(List<String> args) {
        int at = args.indexOf("--lab");
        return (at >= 0 && at + 1 < args.size()
                        ? Optional.of(args.get(at + 1))
                        : args.stream()
                                .filter(it -> it.startsWith("--lab="))
                                .map(it -> it.substring("--lab=".length()))
                                .findFirst())
                .map(Path::of)
                .map(it -> Files.isDirectory(it) ? it.resolve(LabFile.NAME) : it);
    }

    /** The arguments with passwords redacted. */
    static List<String> redact(List<String> args) {
        var redacted = new ArrayList<String>();
        for (int i = 0; i < args.size(); i++) {
            boolean follows = i > 0 && args.get(i - 1).matches(SECRET);
            boolean ofUser = i > 1 && args.subList(0, i - 1).contains("user");
            var arg =
                    args.get(i).replaceFirst("(?s)^(" + SECRET + ")=.*", "$1=…").replaceFirst("(?s)^-u[^=].*", "-u…");
            redacted.add(follows ? "…" : ofUser ? arg.replaceFirst("(?s)^([^-][^:]*):.*", "$1") : arg);
        }
        return redacted;
    }
}
