package turtlelab.classroom.view.source;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.common.host.FileStamp;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.labctl.lab.LiveLab;

/**
 * A scanner that notices what other processes do to a lab, from the attributes of a few files. A WatchService is no
 * alternative: on macOS it polls every two seconds, and it does not see writes to the mapped clock. Not thread-safe.
 */
final class LabFileScanner {
    private final List<Path> otherFiles;
    private Optional<LiveLab> lab = Optional.empty();
    private List<Path> files;
    private List<FileStamp> stamps = List.of();
    private Optional<ClockSpeed> speed = Optional.empty();

    /** These files are scanned also while there is no lab. */
    LabFileScanner(List<Path> otherFiles) {
        this.otherFiles = otherFiles;
        files = otherFiles;
    }

    /** Whether anything differs from the previous scan. */
    boolean scan(Optional<LiveLab> now) {
        if (!now.equals(lab)) {
            lab = now;
            files = new ArrayList<>(otherFiles);
            now.ifPresent(it -> files.addAll(listFiles(it)));
        }
        var newStamps = new ArrayList<FileStamp>();
        for (var file : files) {
            FileStamp.read(file).ifPresent(newStamps::add);
        }
        var newSpeed = now.map(it -> it.faultDaemon().pace());
        boolean hasChanged = !newStamps.equals(stamps) || !newSpeed.equals(speed);
        stamps = newStamps;
        speed = newSpeed;
        return hasChanged;
    }

    /** A folder stands for the files that are created or replaced in it: records, faults and PID files. */
    private static List<Path> listFiles(LiveLab lab) {
        var moves = lab.folder().moves();
        var files = new ArrayList<>(
                List.of(lab.folder().path(), lab.faultDaemon().path(), moves, moves.resolveSibling("")));
        for (var node : lab.spec().nodes()) {
            if (lab.hasLocalFiles(node)) {
                var data = lab.placement(node).data().onHost();
                files.add(data); // the control socket appears here
                files.add(data.resolveSibling(""));
            }
        }
        return files;
    }
}
