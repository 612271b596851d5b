package turtlelab.classroom.incident.canary;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.common.text.AtomicFile;
import turtlelab.labctl.lab.AppendOnlyFile;
import turtlelab.labctl.lab.CommandLog;
import turtlelab.labctl.lab.SharedFile;

/** The file of the changes that nodes served during an incident. Only the canary writes it. */
public record ChangeLog(Path folder) {
    private static final long MAX_BYTES = 100_000;
    private static final Pattern LINE = Pattern.compile("([0-9]{1,18}) ([0-9]{1,18}) (\\S+) ([a-z -]+)");

    /** One {@code defrag} command visits each endpoint in turn. */
    private static final Duration DEFRAG_ROUND = Duration.ofSeconds(10);

    /** Appends the change, unless the file is full. */
    public synchronized void append(ServedChange change) {
        file().append("%s %s %s %s".formatted(change.from(), change.to(), change.node(), change.verb()));
    }

    /** The changes that none of these commands explains, one for each command of another client. */
    public List<ServedChange> besides(List<CommandLog.Entry> commands) {
        var changes = new ArrayList<ServedChange>();
        for (var change : file().read(ChangeLog::parse)) {
            if (commands.stream().noneMatch(change::isExplainedBy)
                    && changes.stream().noneMatch(it -> isSameDefrag(it, change))) {
                changes.add(change);
            }
        }
        return changes;
    }

    private static Optional<ServedChange> parse(String line) {
        var parts = LINE.matcher(line);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(new ServedChange(
                Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)), parts.group(3), parts.group(4)));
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

    private AppendOnlyFile file() {
        return new AppendOnlyFile(folder.resolve("changes.txt"), MAX_BYTES);
    }

    private Path mark() {
        return folder.resolve("changes-until.txt");
    }
}
