package turtlelab.labctl.lab.commands;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.labctl.lab.LabFolder;

/**
 * The commands that labctl and its etcdctl have run at a lab while somebody wanted to know. Each
 * reader has a file of its own in {@code .lab-commands}, beside the lab's folder, so that {@code
 * down} is noted too. While that folder is not there, nothing is noted.
 */
public final class CommandLog {
    private static final long MOST_BYTES = 4 << 20;

    private final Path file;

    /**
     * A command that has ended.
     *
     * @param at when it began, in milliseconds of the wall clock
     * @param words those behind {@code labctl}, without {@code --seat} and passwords; those of
     *     etcdctl begin with {@code ctl}
     */
    public record Entry(long at, long millis, List<String> words, int exit) {}

    /** The log of one reader, such as {@code incident}. */
    public CommandLog(LabFolder folder, String reader) {
        file = folderOf(folder).resolve(reader + ".jsonl");
    }

    /** Whether anybody wants to know; one look at a file. */
    public static boolean isWanted(LabFolder folder) {
        return Files.isDirectory(folderOf(folder));
    }

    /** Tells all readers; of one whose file is full, or has just gone, nothing more is noted. */
    public static void note(LabFolder folder, Entry entry) {
        try (var readers = Files.list(folderOf(folder))) {
            var line = Json.MAPPER.writeValueAsString(entry) + "\n";
            for (var reader : readers.toList()) {
                if (Files.size(reader) < MOST_BYTES) {
                    Files.writeString(reader, line, UTF_8, StandardOpenOption.APPEND);
                }
            }
        } catch (IOException _) {
            return; // switched off meanwhile, or no room: the command has ended as it has
        }
    }

    /** Begins anew, with no entry. */
    public void switchOn() {
        try {
            Files.createDirectories(file.resolveSibling(""));
            Files.write(file, new byte[0]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public boolean isOn() {
        return Files.exists(file);
    }

    /** What was noted, in the order in which the commands ended. */
    public List<Entry> entries() {
        try {
            return Files.readString(file).lines().flatMap(CommandLog::entry).toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Forgets the entries; the last reader takes the folder along. */
    public void switchOff() {
        try {
            Files.deleteIfExists(file);
            Files.deleteIfExists(file.resolveSibling(""));
        } catch (DirectoryNotEmptyException _) {
            return; // another reader goes on
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Entry> entry(String line) {
        try {
            return Stream.of(Json.MAPPER.readValue(line, Entry.class));
        } catch (JsonProcessingException _) {
            return Stream.empty(); // it is being written
        }
    }

    private static Path folderOf(LabFolder folder) {
        return folder.path().resolveSibling(folder.path().getFileName() + "-commands");
    }

    /** Loaded only when there is something to note. */
    private static final class Json {
        static final JsonMapper MAPPER = new JsonMapper();

        private Json() {}
    }
}
