package turtlelab.labctl.lab.registry;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import turtlelab.common.host.HostFiles;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.Seat;

/**
 * A registry of this machine's labs: one {@link LabDescriptor} each, in a directory shared by all
 * users. A lab's own directory is authoritative, so a lost or unwritable descriptor harms no lab.
 *
 * @param shared a directory where every user may create files and remove only their own
 */
public record LabRegistry(Path shared) {

    private static final String PREFIX = "turtlelab-";
    private static final String SUFFIX = ".card";
    private static final int MAX_FILE_BYTES = 8192;
    private static final int MAX_FILES = 1000;

    /** Initialized on first use: every command has a registry, but not all read it. */
    private static final class Mapper {
        static final JsonMapper JSON = new JsonMapper();
    }

    /** A descriptor with its owner and file. */
    public record Entry(LabDescriptor descriptor, String user, Path file) {
        public Optional<Seat> seat() {
            return descriptor.folder().seat();
        }
    }

    /**
     * The registry in {@code LAB_ROSTER}, or in {@code /var/tmp}, which like labs survives a
     * reboot.
     */
    public static LabRegistry of(Map<String, String> environment) {
        return new LabRegistry(Path.of(environment.getOrDefault(
                "LAB_ROSTER", HostFiles.persistentTempFolder().toString())));
    }

    /** The existing labs, ordered by seat. */
    public List<Entry> labs() {
        var byFolder = new TreeMap<String, Entry>();
        entries().stream()
                .filter(it -> !it.descriptor().folder().isGone())
                .forEach(it -> byFolder.put(it.descriptor().state(), it));
        return byFolder.values().stream()
                .sorted(Comparator.comparing(it -> it.seat().map(Seat::number).orElse(0)))
                .toList();
    }

    /**
     * Requires that no lab, running or not, has this seat.
     *
     * @throws LabException naming its owner and a free seat
     */
    public void checkFree(Seat seat) {
        var taken = new HashMap<Seat, Entry>();
        labs().forEach(lab -> lab.seat().ifPresent(it -> taken.put(it, lab)));
        var holder = taken.get(seat);
        if (holder == null) {
            return;
        }
        var fix = IntStream.rangeClosed(1, Seat.LAST)
                .mapToObj(Seat::new)
                .filter(it -> !taken.containsKey(it))
                .findFirst()
                .map(it -> "take --seat " + it)
                .orElse("take one down");
        throw LabException.refused("seat %s is taken by %s in %s: %s; `labctl labs` lists all"
                .formatted(seat, holder.user(), holder.descriptor().home(), fix));
    }

    /** Updates the descriptor of this lab, and removes those of labs that are gone. */
    public void update(LabFolder folder) {
        var wanted = folder.recorded().map(lab -> LabDescriptor.of(folder, lab));
        boolean isCurrent = false;
        for (var entry : entries()) {
            var its = entry.descriptor().folder();
            if (wanted.equals(Optional.of(entry.descriptor()))) {
                isCurrent = true;
            } else if (its.isGone() || its.path().equals(folder.path())) {
                var _ = entry.file().toFile().delete(); // another user's stays
            }
        }
        if (!isCurrent) {
            wanted.ifPresent(this::write);
        }
    }

    private void write(LabDescriptor descriptor) {
        try {
            var file = Files.createTempFile(shared, PREFIX, SUFFIX);
            Mapper.JSON.writeValue(file.toFile(), descriptor);
            HostFiles.makeReadable(file);
        } catch (IOException _) {
            return; // the next command tries again
        }
    }

    private List<Entry> entries() {
        try (var files = Files.newDirectoryStream(shared, PREFIX + "*" + SUFFIX)) {
            return StreamSupport.stream(files.spliterator(), false)
                    .filter(it -> Files.isRegularFile(it, LinkOption.NOFOLLOW_LINKS))
                    .limit(MAX_FILES)
                    .flatMap(it -> read(it).stream())
                    .toList();
        } catch (IOException _) { // no directory, so no descriptors
            return List.of();
        }
    }

    private static Optional<Entry> read(Path file) {
        try (var bytes = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            var user = Files.getOwner(file).getName();
            return Optional.ofNullable(Mapper.JSON.readValue(bytes.readNBytes(MAX_FILE_BYTES), LabDescriptor.class))
                    .filter(descriptor -> Path.of(descriptor.state()).isAbsolute())
                    .map(descriptor -> new Entry(descriptor, user, file));
        } catch (IOException | InvalidPathException _) { // partly written, or not a descriptor
            return Optional.empty();
        }
    }
}
