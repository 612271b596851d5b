package turtlelab.drivers.local;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.host.ProcFs;
import turtlelab.common.host.ProcessIdentity;
import turtlelab.common.host.ProcessTable;

/**
 * The nodes that labctl started in a state folder which has been deleted since. Their PID files are gone, so they are
 * recognized by the deleted folder and log that they still hold. Only Linux reveals those.
 */
public record OrphanedNodes(Path state) {
    private static final String DELETED = " (deleted)";
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    /** Kills them, and returns their names. Their data is gone already. */
    public List<String> kill() throws InterruptedException {
        var table = ProcessTable.OF_HOST;
        var names = new ArrayList<String>();
        for (var process : ProcessHandle.allProcesses().toList()) {
            var name = nodeName(process.pid());
            if (name.isPresent() && process.destroyForcibly()) {
                names.add(name.get());
                BooleanSupplier isGone = () -> table.lookup(process.pid())
                        .filter(ProcessIdentity.Stat::isAlive)
                        .isEmpty();
                var _ = Deadline.in(KILL_TIMEOUT, Clock.SYSTEM).await(Duration.ofMillis(10), isGone);
            }
        }
        return names.stream().sorted().toList();
    }

    private Optional<String> nodeName(long pid) {
        var home = ProcFs.readLink(ProcFs.ofProcess(pid, "cwd"));
        var prefix = state + "/";
        if (!home.startsWith(prefix) || !home.endsWith(DELETED)) {
            return Optional.empty();
        }
        var name = home.substring(prefix.length(), home.length() - DELETED.length());
        var output = ProcFs.readLink(ProcFs.ofProcess(pid, "fd/1"));
        return output.equals(prefix + name + "/" + name + ".log" + DELETED) ? Optional.of(name) : Optional.empty();
    }
}
