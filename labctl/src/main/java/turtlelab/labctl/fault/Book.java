package turtlelab.labctl.fault;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.text.WholeFile;
import turtlelab.labctl.fault.kind.Climate;
import turtlelab.labctl.fault.kind.Fault;
import turtlelab.labctl.lab.Lodge;

/**
 * The file of a lab's desired faults, shared by all labctl processes and the fault daemon, and the daemon's acknowledgement of it.
 */
public final class Book {

    private static final JsonMapper JSON = new JsonMapper();

    private final Path file;
    private final Path receipt;

    /**
 * The contents of the file.
 * @param edition the version, incremented on each change
 * @param lastId the highest fault ID so far; IDs are never reused
 */
    public record Page(long edition, int lastId, List<Fault> faults) {}

    /**
 * The fault daemon's acknowledgement of a version.
 * @param problem the error that it keeps retrying; empty if everything is applied
 */
    public record Receipt(long edition, String problem) {}

    public Book(Lodge lodge) {
        file = lodge.path().resolve("faults.json");
        receipt = lodge.path().resolve("receipt.json");
    }

    /**
 * Wall-clock time in milliseconds, the only clock that all readers of the file share.
 */
    public static long now() {
        return Instant.now().toEpochMilli();
    }

    /**
 * The combined effect of the faults now.
 */
    public Climate climate() {
        return new Climate(read().faults(), now());
    }

    public Page read() {
        return load(file, Page.class).orElse(new Page(0, 0, List.of()));
    }

    public boolean hasOverdue() {
        return read().faults().stream().anyMatch(it -> it.isDueAt(now()));
    }

    /**
 * Updates the faults and returns the new version. The caller must hold the fault lock.
 */
    long change(UnaryOperator<Stream<Fault>> change) {
        var old = read();
        var faults = change.apply(old.faults().stream()).toList();
        store(
                file,
                new Page(
                        old.edition() + 1,
                        faults.stream().mapToInt(Fault::id).reduce(old.lastId(), Math::max),
                        faults));
        return old.edition() + 1;
    }

    Receipt receipt() {
        return load(receipt, Receipt.class).orElse(new Receipt(0, ""));
    }

    public void sign(Receipt next) {
        if (!next.equals(receipt())) {
            store(receipt, next);
        }
    }

    private static <T> Optional<T> load(Path from, Class<T> form) {
        try {
            return Files.exists(from)
                    ? Optional.of(JSON.readValue(Files.readAllBytes(from), form))
                    : Optional.empty();
        } catch (JsonProcessingException e) {
            throw new LabFailure(
                    LabFailure.Kind.CONFIGURATION,
                    from + " is damaged: remove it, which ends all faults, and run `labctl up`",
                    e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void store(Path to, Object value) {
        try {
            WholeFile.write(to, JSON.writeValueAsString(value));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
