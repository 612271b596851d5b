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
 * What is written down of a lab's incident. That of an open one is in {@code incident.d} and
 * outlives {@code down}, or a new lab would be a way out; that of the last one goes with the lab.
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

    /** The folder of an open incident, which also holds the shop's books. */
    Path path() {
        return folder.path().resolve("incident.d");
    }

    CommandLog commands() {
        return new CommandLog(folder, "incident");
    }

    /** Whether an incident is open, be its lab gone or not. */
    public boolean isOpen() {
        return Files.exists(file());
    }

    /** Whether one is open in the very lab that it was staged in. */
    public boolean isAtHome() {
        return isOpen() && hasMadeTheLab();
    }

    boolean hasMadeTheLab() {
        return folder.kept(MARK).isPresent();
    }

    public Optional<Shift> open() {
        return Slip.read(file()).map(it -> parse(it, Shift.class));
    }

    /** The last one that has ended in this lab. */
    public Optional<Account> last() {
        return folder.kept(LAST).map(it -> parse(it, Account.class));
    }

    /** Makes room for the books of a new one. */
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

    /** Ends the canary, and forgets the open incident or what a broken start has left. */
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
