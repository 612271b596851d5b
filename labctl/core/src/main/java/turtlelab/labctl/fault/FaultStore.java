package turtlelab.labctl.fault;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import turtlelab.common.text.AtomicFile;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.lab.FaultDaemonProcess;

/**
 * The file of a lab's desired faults, shared by all labctl processes and the fault daemon, and the
 * daemon's acknowledgement of it.
 */
public final class FaultStore {

    /** A lazy holder: a client command creates a store that it never reads, and Jackson is slow to start. */
    private static final class Lazy {
        static final JsonMapper JSON = new JsonMapper();
    }

    private static final int MAX_ENDED = 16;

    private final FaultDaemonProcess daemon;
    private final Path file;
    private final Path ack;
    private final Path ended;

    /**
     * The contents of the file.
     *
     * @param edition the version, incremented on each change
     * @param lastId the highest fault ID so far; IDs are never reused
     */
    public record Contents(long edition, int lastId, List<Fault> faults) {}

    /**
     * The fault daemon's acknowledgement of a version.
     *
     * @param problem the error that it keeps retrying; empty if everything is applied
     * @param waiting the nodes whose machines it cannot reach for a change, each with the reason
     */
    public record Ack(
            long edition,
            String problem,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> waiting) {
        /** The daemon of an earlier release writes no such nodes. */
        public Ack {
            waiting = Objects.requireNonNullElse(waiting, Map.of());
        }
    }

    public FaultStore(FaultDaemonProcess daemon) {
        this.daemon = daemon;
        file = daemon.path().resolve("faults.json");
        ack = daemon.path().resolve("receipt.json");
        ended = daemon.path().resolve("ended.json");
    }

    /** Wall-clock time in milliseconds, the only clock that all readers of the file share. */
    public static long now() {
        return Instant.now().toEpochMilli();
    }

    /** The combined effect of the faults now. */
    public EffectiveFaults effective() {
        return new EffectiveFaults(read().faults(), now());
    }

    public Contents read() {
        return load(file, Contents.class).orElse(new Contents(0, 0, List.of()));
    }

    /** The faults that ended last, for a reader that polls and has missed a short one. */
    public List<Fault> readEnded() {
        return List.of(load(ended, Fault[].class).orElse(new Fault[0]));
    }

    private void recordEnded(List<Fault> before, List<Fault> after) {
        var all = new ArrayList<>(before);
        all.removeIf(it -> it.hidden() || after.stream().anyMatch(other -> other.id() == it.id()));
        if (!all.isEmpty()) {
            all.addAll(0, readEnded());
            store(ended, all.subList(Math.max(0, all.size() - MAX_ENDED), all.size()));
        }
    }

    public boolean hasExpired() {
        return read().faults().stream().anyMatch(it -> it.isDueAt(now()));
    }

    /** Updates the faults and returns the new version. The caller must hold the fault lock. */
    long change(UnaryOperator<Stream<Fault>> change) {
        var old = read();
        var faults = change.apply(old.faults().stream()).toList();
        recordEnded(old.faults(), faults);
        store(
                file,
                new Contents(
                        old.edition() + 1,
                        faults.stream().mapToInt(Fault::id).reduce(old.lastId(), Math::max),
                        faults));
        daemon.wake();
        return old.edition() + 1;
    }

    Ack ack() {
        return load(ack, Ack.class).orElse(new Ack(0, "", Map.of()));
    }

    public void acknowledge(Ack next) {
        if (!next.equals(ack())) {
            store(ack, next);
        }
    }

    private static <T> Optional<T> load(Path from, Class<T> type) {
        try {
            return Files.exists(from)
                    ? Optional.of(Lazy.JSON.readValue(Files.readAllBytes(from), type))
                    : Optional.empty();
        } catch (JsonProcessingException e) {
            throw new LabException(
                    LabException.Kind.CONFIGURATION,
                    from + " is damaged: remove it, which ends all faults, and run `labctl up`",
                    e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void store(Path to, Object value) {
        try {
            AtomicFile.write(to, Lazy.JSON.writeValueAsString(value));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
