package turtlelab.labctl.lab;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A log of the commands that labctl and its etcdctl ran against a lab. Each reader has its own file
 * in {@code .lab-commands}, beside the lab's directory, so that {@code down} is logged too. Nothing
 * is logged unless that directory exists.
 */
public final class CommandLog {
    private static final long MAX_BYTES = 4 << 20;

    private final Path file;

    /**
     * A completed command.
     *
     * @param at its start, in wall-clock milliseconds
     * @param words the arguments of {@code labctl}, without {@code --seat} and passwords; those of
     *     etcdctl begin with {@code ctl}
     */
    public record Entry(long at, long millis, List<String> words, int exit) {}

    /** The log of one reader, such as {@code incident}. */
    public CommandLog(LabFolder folder, String reader) {
        file = folderOf(folder).resolve(reader + ".jsonl");
    }

    /** Whether any reader is registered; costs one file check. */
    public static boolean hasReaders(LabFolder folder) {
        return Files.isDirectory(folderOf(folder));
    }

    /** Appends the entry for all readers; a file that is full or was just removed gets nothing. */
    public static void append(LabFolder folder, Entry entry) {
        try (var readers = Files.list(folderOf(folder))) {
            var line = Json.MAPPER.writeValueAsString(entry);
            readers.forEach(it -> new AppendOnlyFile(it, MAX_BYTES).appendIfPresent(line));
        } catch (IOException | UncheckedIOException _) {
            return; // disabled meanwhile, or disk full: the command is unaffected
        }
    }

    /** Starts an empty log. */
    public void enable() {
        try {
            Files.createDirectories(file.resolveSibling(""));
            Files.write(file, new byte[0]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public boolean isEnabled() {
        return Files.exists(file);
    }

    /** The entries, in order of completion. */
    public List<Entry> entries() {
        return new AppendOnlyFile(file).readJson(Json.MAPPER, Entry.class);
    }

    /** Deletes the log; the last reader also removes the directory. */
    public void disable() {
        try {
            Files.deleteIfExists(file);
            Files.deleteIfExists(file.resolveSibling(""));
        } catch (DirectoryNotEmptyException _) {
            return; // another reader remains
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path folderOf(LabFolder folder) {
        return folder.path().resolveSibling(folder.path().getFileName() + "-commands");
    }

    /** Loaded only when there is something to log. */
    private static final class Json {
        static final JsonMapper MAPPER = new JsonMapper();

        private Json() {}
    }
}
