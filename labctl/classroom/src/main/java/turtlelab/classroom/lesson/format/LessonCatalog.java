package turtlelab.classroom.lesson.format;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import turtlelab.common.base.DecodedText;
import turtlelab.common.base.IoErrors;

/**
 * A collection of lessons, ordered by directory name.
 *
 * @param course the names of the lessons that come first, whatever their numbers and tracks
 */
public record LessonCatalog(List<RawLesson> sources, List<String> course) {
    public LessonCatalog(List<RawLesson> sources) {
        this(sources, List.of());
    }

    public LessonCatalog {
        sources =
                sources.stream().sorted(Comparator.comparing(RawLesson::folder)).toList();
    }

    /**
     * Loads a lesson directory, a directory of those, or a pack.
     *
     * @throws InvalidLessonException if there is no lesson, or a file cannot be read
     */
    public static LessonCatalog at(Path path) {
        try {
            var catalog = Files.isDirectory(path) ? inFolder(path) : LessonPack.read(path);
            if (catalog.sources.isEmpty()) {
                throw new InvalidLessonException(
                        "%s holds no %s: `labctl lesson new` makes one".formatted(path, RawLesson.RULES));
            }
            return catalog;
        } catch (DecodedText.UnreadableException e) {
            throw new InvalidLessonException(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new InvalidLessonException("cannot read %s: %s".formatted(path, IoErrors.describe(e)));
        }
    }

    /** Loads the lesson files named {@code FOLDER/FILE} and ignores the rest. */
    public static LessonCatalog of(String location, Map<String, String> files) {
        var folders = new HashMap<String, Map<String, String>>();
        files.forEach((name, text) -> {
            if (isLessonFile(name)) {
                var parts = name.split("/", -1);
                folders.computeIfAbsent(parts[0], _ -> new TreeMap<>()).put(parts[1], text);
            }
        });
        return new LessonCatalog(folders.entrySet().stream()
                .map(it -> new RawLesson(it.getKey(), location + "/" + it.getKey(), it.getValue()))
                .toList());
    }

    static boolean isLessonFile(String name) {
        return name.matches("(%s)/(%s)".formatted(RawLesson.FOLDER, RawLesson.FILE));
    }

    private static LessonCatalog inFolder(Path path) throws IOException {
        var sources = new ArrayList<RawLesson>();
        for (var folder : isLesson(path) ? List.of(path) : list(path)) {
            if (isLesson(folder)) {
                sources.add(source(folder));
            }
        }
        return new LessonCatalog(sources);
    }

    private static boolean isLesson(Path folder) {
        return Files.exists(folder.resolve(RawLesson.RULES));
    }

    private static RawLesson source(Path folder) throws IOException {
        var name = String.valueOf(folder.toAbsolutePath().normalize().getFileName());
        if (!name.matches(RawLesson.FOLDER)) {
            throw new InvalidLessonException(folder + ": name a lesson's folder like 01-my-lesson");
        }
        var files = new TreeMap<String, String>();
        for (var file : list(folder)) {
            var own = String.valueOf(file.getFileName());
            if (own.matches(RawLesson.FILE)) {
                if (Files.isSymbolicLink(file)) {
                    throw new InvalidLessonException(file + " is a link: put the file itself there");
                }
                files.put(own, DecodedText.read(file).text());
            }
        }
        return new RawLesson(name, folder.toString(), files);
    }

    private static List<Path> list(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.toList();
        }
    }

    public LessonCatalog lessons() {
        return new LessonCatalog(sources.stream().filter(it -> !it.isIncident()).toList());
    }

    public LessonCatalog incidents() {
        return new LessonCatalog(sources.stream().filter(RawLesson::isIncident).toList());
    }

    /** Finds a lesson by name, directory or number. */
    public Optional<RawLesson> find(String query) {
        var number = query.matches("[0-9]+") ? "0*" + query.replaceFirst("^0+", "") + "-.*" : "";
        return sources.stream()
                .filter(it -> it.name().equals(query)
                        || it.folder().equals(query)
                        || it.folder().matches(number))
                .findFirst();
    }

    /** Returns the lessons of the course, and then the electives. */
    public List<RawLesson> inCourseOrder() {
        return Stream.concat(course.stream().flatMap(it -> find(it).stream()), electives().stream())
                .toList();
    }

    /** Returns the lessons that are not in the course, track by track. */
    public List<RawLesson> electives() {
        var tracks = new LinkedHashMap<String, List<RawLesson>>();
        for (var lesson : sources) {
            if (!course.contains(lesson.name())) {
                tracks.computeIfAbsent(trackOf(lesson), _ -> new ArrayList<>()).add(lesson);
            }
        }
        return tracks.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the lesson that follows the named one in {@link #inCourseOrder}. */
    public Optional<RawLesson> after(String name) {
        return inCourseOrder().stream()
                .dropWhile(it -> !it.name().equals(name))
                .skip(1)
                .findFirst();
    }

    /** A lesson with a mistake reports it when it is started. */
    private static String trackOf(RawLesson lesson) {
        try {
            return lesson.parse().track();
        } catch (InvalidLessonException _) {
            return "";
        }
    }

    public List<String> names() {
        return sources.stream().map(RawLesson::name).toList();
    }
}
