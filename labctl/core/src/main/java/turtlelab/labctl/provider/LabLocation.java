package turtlelab.labctl.provider;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.vagrant.VagrantFolder;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.Seat;

/**
 * The location of a command's lab: its file, which need not exist, and the state folder beside it.
 *
 * @param isNamed whether the user specified this exact file
 */
public record LabLocation(Path file, boolean isNamed, Optional<Seat> seat) {

    /** The location of the given file or folder, or else the session's default. */
    public static LabLocation of(@Nullable Path named, CliSession session) {
        if (named == null) {
            return new LabLocation(session.labFile(), false, session.seat());
        }
        return Files.isDirectory(named)
                ? new LabLocation(named.resolve(LabFile.NAME), false, session.seat())
                : new LabLocation(named, true, session.seat());
    }

    public boolean hasFile() {
        return LabFile.exists(file);
    }

    /** Whether a lab was created here, by labctl or by Vagrant. */
    public boolean hasLab() {
        return folder().isRecorded() || machines().isPresent();
    }

    public LabFolder folder() {
        return LabFolder.beside(file, seat);
    }

    /**
     * The machines from `vagrant up`. The Vagrantfile reads lab.yaml and does not support seats.
     */
    public Optional<VagrantFolder> machines() {
        return vagrantFolder().filter(VagrantFolder::hasLab);
    }

    Optional<VagrantFolder> vagrantFolder() {
        return Optional.of(new VagrantFolder(file.toAbsolutePath().resolveSibling("")))
                .filter(_ -> seat.isEmpty() && file.endsWith(LabFile.NAME));
    }

    /** The seats that have a lab beside this file. */
    public List<Seat> seats() {
        return IntStream.rangeClosed(1, Seat.LAST)
                .mapToObj(Seat::new)
                .filter(it -> LabFolder.beside(file, Optional.of(it)).isRecorded())
                .toList();
    }

    /**
     * The lab from the file, or the default lab if no file exists and none was specified.
     *
     * @throws LabException if the file is unreadable or misnamed
     */
    public LabSpec spec() {
        if (isNamed || hasFile()) {
            return LabFile.read(file);
        }
        var misnamed = LabFile.misnamed(file);
        if (misnamed.isPresent()) {
            throw LabException.invalid("%s is not read, since a lab's file is called %s: rename it, or use --lab"
                    .formatted(misnamed.get(), LabFile.NAME));
        }
        return LabFile.defaults();
    }
}
