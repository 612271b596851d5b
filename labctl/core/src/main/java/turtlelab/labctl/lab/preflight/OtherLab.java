package turtlelab.labctl.lab.preflight;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import turtlelab.common.host.ProcFs;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.local.PidFile;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.Seat;

/**
 * Another lab of this machine.
 *
 * @param folder where its file is
 */
record OtherLab(Path folder, Optional<Seat> seat) {

    /** The lab that this process is a node of, found by its working directory. */
    static Optional<OtherLab> ofProcess(long pid) {
        try {
            var home = Files.readSymbolicLink(ProcFs.ofProcess(pid, "cwd"));
            var state = home.resolveSibling("");
            boolean isNode = new LabFolder(state).isRecorded()
                    && new PidFile(home.resolve("pid"))
                            .process()
                            .filter(it -> it.pid() == pid)
                            .isPresent();
            return isNode
                    ? Optional.of(new OtherLab(state.resolveSibling(""), new LabFolder(state).seat()))
                    : Optional.empty();
        } catch (IOException _) { // another user's process, or not Linux
            return Optional.empty();
        }
    }

    /** The command that stops it, to be typed as it is. */
    String stopCommand() {
        var file = folder.resolve(LabFile.NAME).toString();
        var stop = ShellCommand.of("labctl", "stop", "--lab", file).commandLine();
        return "`%s%s`".formatted(stop, seat.map(it -> " --seat " + it).orElse(""));
    }
}
