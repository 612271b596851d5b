package turtlelab.labctl.lab.roster;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.Seat;

/**
 * A registry of this machine's labs: one {@link Card} each, in a directory shared by all users. A lab's own directory is authoritative, so a lost or unwritable descriptor harms no lab.
 * @param shared a directory where every user may create files and remove only their own
 */
public record Roster(Path shared) {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String PREFIX = "turtlelab-";
    private static final String SUFFIX = ".card";
    private static final int LONGEST_CARD = 8192;
    private static final int MOST_CARDS = 1000;

    /**
 * A descriptor with its owner and file.
 */
    public record Entry(Card card, String user, Path file) {
        public Optional<Seat> seat() {
            return card.folder().seat();
        }
    }

    /**
 * The registry in {@code LAB_ROSTER}, or in {@code /var/tmp}, which like labs survives a reboot.
 */
    public static Roster of(Map<String, String> environment) {
        return new Roster(Path.of(environment.getOrDefault("LAB_ROSTER", "/var/tmp")));
    }

    /**
 * The existing labs, ordered by seat.
 */
    public List<Entry> labs() {
        var byFolder = new TreeMap<String, Entry>();
        entries().stream()
                .filter(it -> !it.card().folder().isGone())
                .forEach(it -> byFolder.put(it.card().state(), it));
        return byFolder.values().stream()
                .sorted(Comparator.comparing(it -> it.seat().map(Seat::number).orElse(0)))
                .toList();
    }

    /**
 * Requires that no lab, running or not, has this seat.
 * @throws LabFailure naming its owner and a free seat
 */
    public void checkFree(Seat seat) {
        var taken = new HashMap<Seat, Entry>();
        labs().forEach(lab -> lab.seat().ifPresent(it -> taken.put(it, lab)));
        var holder = taken.get(seat);
        if (holder == null) {
            return;
        }
        var cure =
                IntStream.rangeClosed(1, Seat.LAST)
                        .mapToObj(Seat::new)
                        .filter(it -> !taken.containsKey(it))
                        .findFirst()
                        .map(it -> "take --seat " + it)
                        .orElse("take one down");
        throw new LabFailure(
                LabFailure.Kind.REFUSED,
                "seat %s is taken by %s in %s: %s; `labctl labs` lists all"
                        .formatted(seat, holder.user(), holder.card().home(), cure));
    }

    /**
 * Updates the descriptor of this lab, and removes those of labs that are gone.
 */
    public void update(LabFolder folder) {
        var wanted = folder.raised().map(lab -> Card.of(folder, lab));
        boolean isThere = false;
        for (var entry : entries()) {
            var its = entry.card().folder();
            if (wanted.equals(Optional.of(entry.card()))) {
                isThere = true;
            } else if (its.isGone() || its.path().equals(folder.path())) {
                var _ = entry.file().toFile().delete(); // another user's stays
            }
        }
        if (!isThere) {
            wanted.ifPresent(this::write);
        }
    }

    private void write(Card card) {
        try {
            var file = Files.createTempFile(shared, PREFIX, SUFFIX);
            JSON.writeValue(file.toFile(), card);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        } catch (IOException _) {
            return; // the next command tries again
        }
    }

    private List<Entry> entries() {
        try (var files = Files.newDirectoryStream(shared, PREFIX + "*" + SUFFIX)) {
            return StreamSupport.stream(files.spliterator(), false)
                    .filter(it -> Files.isRegularFile(it, LinkOption.NOFOLLOW_LINKS))
                    .limit(MOST_CARDS)
                    .flatMap(it -> read(it).stream())
                    .toList();
        } catch (IOException _) { // no directory, so no descriptors
            return List.of();
        }
    }

    private static Optional<Entry> read(Path file) {
        try (var bytes = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            var user = Files.getOwner(file).getName();
            return Optional.ofNullable(JSON.readValue(bytes.readNBytes(LONGEST_CARD), Card.class))
                    .filter(card -> Path.of(card.state()).isAbsolute())
                    .map(card -> new Entry(card, user, file));
        } catch (IOException | InvalidPathException _) { // partly written, or not a descriptor
            return Optional.empty();
        }
    }
}
