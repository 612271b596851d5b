package turtlelab.classroom.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Optional;
import turtlelab.classroom.incident.AttemptRecord;
import turtlelab.classroom.incident.Incident;
import turtlelab.classroom.incident.IncidentAttempt;
import turtlelab.classroom.incident.canary.CanaryProcess;
import turtlelab.classroom.lesson.IncidentRoles;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.common.text.AtomicFile;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.CommandLog;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.SharedFile;

/**
 * The stored state of a lab's incident. An open incident is in {@code incident.d} and survives
 * {@code down}, so that a new lab does not resolve it; the last closed one is deleted with the lab.
 */
public final class IncidentStore {
    private static final String LAST = "incident.json";
    private static final String MARK = "incident";

    private final LabFolder folder;

    public IncidentStore(LabFolder folder) {
        this.folder = folder;
    }

    public LabFolder folder() {
        return folder;
    }

    /** The directory of an open incident, which also holds the shop's order log and cache. */
    public Path path() {
        return folder.path().resolve("incident.d");
    }

    /** The files and observations of the open incident. */
    public ProgressStore exercise() {
        return new ProgressStore(path().resolve("exercise"));
    }

    public CommandLog commands() {
        return new CommandLog(folder, "incident");
    }

    /** Whether an incident is open, even if its lab is gone. */
    public boolean isOpen() {
        return Files.exists(file());
    }

    /** Whether an incident is open and this is the lab that it was set up in. */
    public boolean isOpenInThisLab() {
        return isOpen() && ownsLab();
    }

    public boolean ownsLab() {
        return folder.saved(MARK).isPresent();
    }

    public Optional<IncidentAttempt> open() {
        return SharedFile.read(file()).map(it -> parse(it, IncidentAttempt.class));
    }

    /** The last incident that was closed in this lab. */
    public Optional<AttemptRecord> last() {
        return folder.saved(LAST).map(it -> parse(it, AttemptRecord.class));
    }

    /** Creates the directory for a new incident. */
    public void prepare() {
        try {
            Files.createDirectories(path());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void markLab() {
        folder.save(MARK, "staged here");
    }

    public void save(IncidentAttempt attempt) {
        AtomicFile.write(file(), text(attempt));
    }

    public void close(AttemptRecord report) throws InterruptedException {
        if (folder.isRecorded()) {
            folder.save(LAST, text(report));
        }
        discard();
    }

    /** Stops the canary, and deletes the open incident or the remains of a failed start. */
    public void discard() throws InterruptedException {
        if (Files.exists(path())) {
            new CanaryProcess(folder).stop();
            commands().disable();
            FileTree.remove(path());
            folder.removeIfEmpty();
        }
    }

    /** The file of the open incident. */
    public Path file() {
        return path().resolve("shift.json");
    }

    private static String text(Object value) {
        return Mapper.JSON.valueToTree(value).toString();
    }

    private <T> T parse(String text, Class<T> type) {
        try {
            var tree = Mapper.JSON.readTree(text);
            if (!((tree.has("shift") ? tree.get("shift") : tree) instanceof ObjectNode attempt)) {
                throw damaged();
            }
            if (!attempt.has("incident")) {
                attempt.set("incident", Mapper.JSON.valueToTree(describeBuiltIn(attempt)));
            }
            return Mapper.JSON.treeToValue(tree, type);
        } catch (JsonProcessingException _) {
            throw damaged();
        }
    }

    /** Version 0.1 stored no texts, but the roles and one node's URL. */
    private Incident describeBuiltIn(JsonNode attempt) {
        var cast = new HashMap<String, String>();
        attempt.path("cast")
                .properties()
                .forEach(it -> cast.put(it.getKey(), it.getValue().asText()));
        var node = "{" + cast.get("node") + "}";
        return builtIn(attempt.path("name").asText())
                .parseIncident(IncidentRoles.of(cast))
                .incident()
                .expand(it -> it.replace(node, cast.getOrDefault("url", node)));
    }

    public RawLesson builtIn(String name) {
        return BuiltInLessons.fromClassPath("incidents").find(name).orElseThrow(this::damaged);
    }

    private LabException damaged() {
        return LabException.invalid(
                "%s has a damaged incident: run `labctl incident start --replace`".formatted(folder.path()));
    }

    /** Loaded only when there is an incident. */
    private static final class Mapper {
        static final JsonMapper JSON = new JsonMapper();

        private Mapper() {}
    }
}
