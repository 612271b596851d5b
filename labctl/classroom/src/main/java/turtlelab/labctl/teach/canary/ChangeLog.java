package turtlelab.labctl.teach.canary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import turtlelab.common.text.AtomicFile;
import turtlelab.labctl.lab.CommandLog;
import turtlelab.labctl.lab.SharedFile;

/** The file of the changes that nodes served during an incident. Only the canary writes it. */
public record ChangeLog(Path folder) {
    private static final long MAX_BYTES = 100_000;
    private static final Pattern LINE = Pattern.compile("([0-9]{1,18}) ([0-9]{1,18}) (\\S+) ([a-z -]+)\n");

    /** One {@code defrag} command visits each endpoint in turn. */
    private static final Duration DEFRAG_ROUND = Duration.ofSeconds(10);

    /** Appends the change, unless the file is full. */
    public synchronized void append(ServedChange change) {
        var line = "%s %s %s %s".formatted(change.from(), change.to(), change.node(), change.verb());
        try {
            if (Files.notExists(file()) || Files.size(file()) < MAX_BYTES) {
                Files.writeString(file(), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The changes that none of these commands explains, one for each command of another client. */
    public List<ServedChange> besides(List<CommandLog.Entry> commands) {
        var changes = new ArrayList<ServedChange>();
        for (var line :
                LINE.matcher(SharedFile.read(file()).orElse("")).results().toList()) {
            var change = new ServedChange(
                    Long.parseLong(line.group(1)), Long.parseLong(line.group(2)), line.group(3), line.group(4));
            if (commands.stream().noneMatch(change::isExplainedBy)
                    && changes.stream().noneMatch(it -> isSameDefrag(it, change))) {
                changes.add(change);
            }
        }
        return changes;
    }

    private static boolean isSameDefrag(ServedChange first, ServedChange next) {
        return first.verb().equals("defrag")
                && next.verb().equals("defrag")
                && !first.node().equals(next.node())
                && next.from() - first.to() < DEFRAG_ROUND.toMillis();
    }

    void markCompleteUntil(long time) {
        AtomicFile.write(mark(), Long.toString(time));
    }

    /** Whether all nodes have been asked since this wall-clock time. */
    public boolean isCompleteUntil(long time) {
        return SharedFile.read(mark())
                .filter(it -> it.matches("[0-9]{1,18}") && Long.parseLong(it) >= time)
                .isPresent();
    }

    private Path file() {
        return folder.resolve("changes.txt");
    }

    private Path mark() {
        return folder.resolve("changes-until.txt");
    }
}
