package turtlelab.classroom.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import turtlelab.classroom.lesson.Agenda;
import turtlelab.classroom.lesson.format.LessonCatalog;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.ProgramLocator;

/** The lessons and incidents that come with labctl: a checkout's folders, else those of the jar. */
public final class BuiltInLessons {
    /** A known file to look up, since jars need not list directories. */
    private static final String ANCHOR = "README.md";

    private BuiltInLessons() {}

    /** The lessons of this labctl. */
    public static LessonCatalog of(ProgramLocator programs) {
        var course = BuiltInAgendas.listTracks().stream()
                .flatMap(it -> it.lessons().stream())
                .map(Agenda.Item::name)
                .toList();
        return new LessonCatalog(load(programs, "lessons").sources(), course);
    }

    /** The incidents of this labctl, the shortest first. */
    public static LessonCatalog incidents(ProgramLocator programs) {
        return load(programs, "incidents");
    }

    private static LessonCatalog load(ProgramLocator programs, String folder) {
        return programs.project()
                .map(it -> it.resolve("labctl").resolve(folder))
                .filter(it -> Files.exists(it.resolve(ANCHOR)))
                .map(LessonCatalog::at)
                .orElseGet(() -> fromClassPath(folder));
    }

    /** Those that the build has put beside this class. */
    public static LessonCatalog fromClassPath(String folder) {
        var anchor = BuiltInLessons.class.getResource(folder + "/" + ANCHOR);
        if (anchor == null) {
            throw LabException.invalid("this labctl has no %s: rebuild it".formatted(folder));
        }
        return around(anchor);
    }

    static LessonCatalog around(URL anchor) {
        try {
            return anchor.openConnection() instanceof JarURLConnection jar
                    ? inJar(jar)
                    : LessonCatalog.at(Path.of(URI.create(anchor.toString())).resolveSibling(""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static LessonCatalog inJar(JarURLConnection connection) throws IOException {
        var folder = connection.getEntryName().replace(ANCHOR, "");
        var files = new HashMap<String, String>();
        connection.setUseCaches(false);
        try (var jar = connection.getJarFile()) {
            for (var entry : Collections.list(jar.entries())) {
                if (entry.getName().startsWith(folder)) {
                    var text = new String(jar.getInputStream(entry).readAllBytes(), UTF_8);
                    files.put(entry.getName().substring(folder.length()), text);
                }
            }
        }
        return LessonCatalog.of("lessons", files);
    }
}
