package turtlelab.labctl.incident;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import turtlelab.classroom.incident.Account;
import turtlelab.classroom.incident.Shift;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.exec.Tree;
import turtlelab.join.text.WholeFile;
import turtlelab.labctl.incident.shop.Perch;
import turtlelab.labctl.incident.shop.Slip;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.commands.CommandLog;

/**
 * The stored state of a lab's incident. An open incident is in {@code incident.d} and survives {@code down}, so that a new lab does not resolve it; the last closed one is deleted with the lab.
 */
public final class Dossier {
    private static final String LAST = "incident.json";
    private static final String MARK = "incident";

    private final LabFolder folder;

    public Dossier(LabFolder folder) {
        this.folder = folder;
    }

    public LabFolder folder() {
        return folder;
    }

    /**
 * The directory of an open incident, which also holds the shop's order log and cache.
 */
    Path path() {
        return folder.path().resolve("incident.d");
    }

    CommandLog commands() {
        return new CommandLog(folder, "incident");
    }

    /**
 * Whether an incident is open, even if its lab is gone.
 */
    public boolean isOpen() {
        return Files.exists(file());
    }

    /**
 * Whether an incident is open and this is the lab that it was set up in.
 */
    public boolean isAtHome() {
        return isOpen() && hasMadeTheLab();
    }

    boolean hasMadeTheLab() {
        return folder.kept(MARK).isPresent();
    }

    public Optional<Shift> open() {
        return Slip.read(file()).map(it -> parse(it, Shift.class));
    }

    /**
 * The last incident that was closed in this lab.
 */
    public Optional<Account> last() {
        return folder.kept(LAST).map(it -> parse(it, Account.class));
    }

    /**
 * Creates the directory for a new incident.
 */
    void prepare() {
        try {
            Files.createDirectories(path());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void markTheLab() {
        if (folder.isRecorded()) {
            folder.keep(MARK, "staged here");
        }
    }

    void save(Shift shift) {
        WholeFile.write(file(), text(shift));
    }

    void close(Account account) throws InterruptedException {
        if (folder.isRecorded()) {
            folder.keep(LAST, text(account));
        }
        discard();
    }

    /**
 * Stops the canary, and deletes the open incident or the remains of a failed start.
 */
    public void discard() throws InterruptedException {
        if (Files.exists(path())) {
            new Perch(folder).dismiss();
            commands().switchOff();
            Tree.remove(path());
            folder.removeIfEmpty();
        }
    }

    private Path file() {
        return path().resolve("shift.json");
    }

    private static String text(Object value) {
        return Mapper.JSON.valueToTree(value).toString();
    }

    private <T> T parse(String text, Class<T> form) {
        try {
            return Optional.ofNullable(Mapper.JSON.readValue(text, form))
                    .orElseThrow(this::damaged);
        } catch (JsonProcessingException _) {
            throw damaged();
        }
    }

    private LabFailure damaged() {
        return new LabFailure(
                LabFailure.Kind.CONFIGURATION,
                "%s has a damaged incident: run `labctl incident start --replace`"
                        .formatted(folder.path()));
    }

    /** Loaded only when there is an incident. */
    private static final class Mapper {
        static final JsonMapper JSON = new JsonMapper();

        private Mapper() {}
    }
}
