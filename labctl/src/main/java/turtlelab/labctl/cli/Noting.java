package turtlelab.labctl.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import turtlelab.labctl.cli.open.Session;
import turtlelab.labctl.fault.Book;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.commands.CommandLog;
import turtlelab.labctl.lesson.Witness;

/**
 * A wrapper that runs a command, and records it if a lesson or an incident needs that.
 */
final class Noting {
    private static final String SECRET = "--(user|password|new-user-password|key)|-u";

    private Noting() {}

    static int run(Session session, List<String> words, ToIntFunction<Session> command) {
        var folder = LabFolder.beside(named(words).orElseGet(session::labFile), session.seat());
        if (words.isEmpty() || !CommandLog.isWanted(folder)) {
            return command.applyAsInt(session);
        }
        long began = Book.now();
        int exit =
                Witness.isWanted(folder, words, session.environment())
                        ? witnessed(session, folder, words, command)
                        : command.applyAsInt(session);
        CommandLog.note(
                folder, new CommandLog.Entry(began, Book.now() - began, discreet(words), exit));
        return exit;
    }

    private static int witnessed(
            Session session, LabFolder folder, List<String> words, ToIntFunction<Session> command) {
        var witness = new Witness(folder, discreet(words), session.environment());
        int exit =
                command.applyAsInt(
                        session.with(witness.begin(session.streams()), session.terminal())
                                .with(witness.environment()));
        witness.end(exit, () -> folder.raised().map(it -> live(it, folder, session)));
        return exit;
    }

    private static LiveLab live(Lab lab, LabFolder folder, Session session) {
        var driver = session.drivers().open(lab.driver(), folder.path());
        return new LiveLab(lab, folder, driver, session.surroundings());
    }

    private static Optional<Path> named(List<String> words) {
        int at = words.indexOf("--lab");
        return (at >= 0 && at + 1 < words.size()
                        ? Optional.of(words.get(at + 1))
                        : words.stream()
                                .filter(it -> it.startsWith("--lab="))
                                .map(it -> it.substring("--lab=".length()))
                                .findFirst())
                .map(Path::of)
                .map(it -> Files.isDirectory(it) ? it.resolve(LabFile.NAME) : it);
    }

    /**
 * The arguments with passwords redacted.
 */
    static List<String> discreet(List<String> words) {
        var told = new ArrayList<String>();
        for (int i = 0; i < words.size(); i++) {
            boolean follows = i > 0 && words.get(i - 1).matches(SECRET);
            boolean ofUser = i > 1 && words.subList(0, i - 1).contains("user");
            var word = words.get(i).replaceFirst("(?s)^(" + SECRET + ")=.*", "$1=…");
            told.add(
                    follows ? "…" : ofUser ? word.replaceFirst("(?s)^([^-][^:]*):.*", "$1") : word);
        }
        return told;
    }
}
