package turtlelab.labctl.lab;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.exec.Tree;
import turtlelab.join.text.WholeFile;

/**
 * The folder {@code .lab} beside {@code lab.yaml}: what labctl made is there or recorded there, and
 * labctl touches nothing else. The record of the lab is written before anything is made, so that
 * {@code down} finds everything even when labctl was killed half-way.
 */
public final class LabFolder {

    /** The folder's name. */
    public static final String NAME = ".lab";

    private static final String SEATED = NAME + "-";
    private static final JsonMapper JSON = new JsonMapper();

    private final Path path;

    public LabFolder(Path path) {
        this.path = path.toAbsolutePath().normalize();
    }

    /** The one beside this lab file. */
    public static LabFolder beside(Path labFile) {
        return new LabFolder(labFile.toAbsolutePath().resolveSibling(NAME));
    }

    /** The same for a seat, if one is taken: {@code .lab-3}. */
    public static LabFolder beside(Path labFile, Optional<Seat> seat) {
        var name = seat.map(it -> SEATED + it).orElse(NAME);
        return new LabFolder(labFile.toAbsolutePath().resolveSibling(name));
    }

    /** The seat whose folder this is. */
    public Optional<Seat> seat() {
        var name = String.valueOf(path.getFileName());
        return name.startsWith(SEATED)
                ? Seat.parse(name.substring(SEATED.length()))
                : Optional.empty();
    }

    /** Whether the lab is surely gone; a folder that we may not look into does not tell. */
    public boolean isGone() {
        return Files.notExists(record());
    }

    public Path path() {
        return path;
    }

    /** Whether the folder is there, with a lab or without. */
    public boolean exists() {
        return Files.exists(path);
    }

    /** Whether a lab was raised here, and not taken down. */
    public boolean isRecorded() {
        return Files.exists(record());
    }

    /** The lab that was raised here, with the options of that moment; empty when there is none. */
    public Optional<Lab> raised() {
        if (!isRecorded()) {
            return Optional.empty();
        }
        try {
            return Optional.of(JSON.readValue(record().toFile(), Lab.class));
        } catch (IOException e) {
            throw new LabFailure(
                    LabFailure.Kind.CONFIGURATION,
                    "%s is damaged: end the lab's processes and remove %s"
                            .formatted(record(), path),
                    e);
        }
    }

    /** Records that this lab is, or is about to be, raised here. */
    public void record(Lab lab) {
        try {
            Files.createDirectories(path);
            WholeFile.write(
                    record(), JSON.writerWithDefaultPrettyPrinter().writeValueAsString(lab));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Keeps what a node logged, for the time when its place is gone; until the lab is forgotten.
     *
     * @return the file with these lines
     */
    public Path keepLog(String node, List<String> lines) {
        try {
            var file = Files.createDirectories(kept()).resolve(node + ".log");
            return Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Keeps a line about the lab, until the lab is forgotten. */
    public void keep(String name, String line) {
        try {
            Files.writeString(Files.createDirectories(kept()).resolve(name), line + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The line that was kept under this name. */
    public Optional<String> kept(String name) {
        try {
            return Files.readString(kept().resolve(name)).lines().findFirst();
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Forgets the lab, whose nodes must have been removed. */
    public void forget() {
        Tree.remove(kept());
        Tree.remove(certificates());
        try {
            Files.deleteIfExists(record());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Tree.remove(kept()); // a view may have begun its story anew meanwhile
        removeIfEmpty();
    }

    /** Leaves no trace where nothing was made. */
    public void removeIfEmpty() {
        try {
            try (var left = Files.list(path)) {
                if (left.findAny().isPresent()) {
                    return; // not ours
                }
            }
            Files.delete(path);
        } catch (NoSuchFileException _) {
            return; // it was never there
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Path certificates() {
        return path.resolve("certs");
    }

    /** What a view has seen of the lab, until the lab is forgotten. */
    public Path story() {
        return kept().resolve("view.jsonl");
    }

    private Path kept() {
        return path.resolve("kept");
    }

    private Path record() {
        return path.resolve("lab.json");
    }
}
