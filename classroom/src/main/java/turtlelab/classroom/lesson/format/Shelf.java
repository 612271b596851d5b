package turtlelab.classroom.lesson.format;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import turtlelab.join.base.Reason;
import turtlelab.join.base.SavedText;

/**
 * A collection of lessons, ordered by directory name.
 */
public record Shelf(List<Draft> drafts) {
    public Shelf {
        drafts = drafts.stream().sorted(Comparator.comparing(Draft::folder)).toList();
    }

    /**
 * Loads a lesson directory, a directory of those, or a pack.
 * @throws BadLesson if there is no lesson, or a file cannot be read
 */
    public static Shelf at(Path path) {
        try {
            var shelf = Files.isDirectory(path) ? inFolder(path) : Pack.read(path);
            if (shelf.drafts.isEmpty()) {
                throw new BadLesson(
                        "%s holds no %s: `labctl lesson new` makes one"
                                .formatted(path, Draft.RULES));
            }
            return shelf;
        } catch (SavedText.Unreadable e) {
            throw new BadLesson(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new BadLesson("cannot read %s: %s".formatted(path, Reason.of(e)));
        }
    }

    /**
 * Loads the lesson files named {@code FOLDER/FILE} and ignores the rest.
 */
    public static Shelf of(String place, Map<String, String> files) {
        var folders = new HashMap<String, Map<String, String>>();
        files.forEach(
                (name, text) -> {
                    if (isOfALesson(name)) {
                        var parts = name.split("/", -1);
                        folders.computeIfAbsent(parts[0], _ -> new TreeMap<>()).put(parts[1], text);
                    }
                });
        return new Shelf(
                folders.entrySet().stream()
                        .map(it -> new Draft(it.getKey(), place + "/" + it.getKey(), it.getValue()))
                        .toList());
    }

    static boolean isOfALesson(String name) {
        return name.matches("(%s)/(%s)".formatted(Draft.FOLDER, Draft.FILE));
    }

    private static Shelf inFolder(Path path) throws IOException {
        var drafts = new ArrayList<Draft>();
        for (var folder : isLesson(path) ? List.of(path) : list(path)) {
            if (isLesson(folder)) {
                drafts.add(draft(folder));
            }
        }
        return new Shelf(drafts);
    }

    private static boolean isLesson(Path folder) {
        return Files.exists(folder.resolve(Draft.RULES));
    }

    private static Draft draft(Path folder) throws IOException {
        var name = String.valueOf(folder.toAbsolutePath().normalize().getFileName());
        if (!name.matches(Draft.FOLDER)) {
            throw new BadLesson(folder + ": name a lesson's folder like 01-my-lesson");
        }
        var files = new TreeMap<String, String>();
        for (var file : list(folder)) {
            var own = String.valueOf(file.getFileName());
            if (own.matches(Draft.FILE)) {
                if (Files.isSymbolicLink(file)) {
                    throw new BadLesson(file + " is a link: put the file itself there");
                }
                files.put(own, SavedText.read(file).text());
            }
        }
        return new Draft(name, folder.toString(), files);
    }

    private static List<Path> list(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.toList();
        }
    }

    /**
 * Finds a lesson by name, directory or number.
 */
    public Optional<Draft> find(String word) {
        var number = word.matches("[0-9]+") ? "0*" + word.replaceFirst("^0+", "") + "-.*" : "";
        return drafts.stream()
                .filter(
                        it ->
                                it.name().equals(word)
                                        || it.folder().equals(word)
                                        || it.folder().matches(number))
                .findFirst();
    }

    /**
 * Returns the lesson that follows the named one.
 */
    public Optional<Draft> after(String name) {
        return drafts.stream().dropWhile(it -> !it.name().equals(name)).skip(1).findFirst();
    }

    public List<String> names() {
        return drafts.stream().map(Draft::name).toList();
    }
}
