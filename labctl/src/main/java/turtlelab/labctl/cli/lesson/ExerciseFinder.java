package turtlelab.labctl.cli.lesson;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.format.InvalidLessonException;
import turtlelab.classroom.lesson.format.LessonCatalog;
import turtlelab.classroom.lesson.format.LessonCommands;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.store.BuiltInLessons;
import turtlelab.common.base.Spelling;
import turtlelab.common.base.UserLocale;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.provider.CliSession;

/**
 * A finder of the lessons or the incidents that an argument names: built in, in a folder, or in a
 * pack.
 */
public record ExerciseFinder(CliSession session, boolean findsIncidents) {
    /** Those of a folder or a pack, else those of labctl. */
    public LessonCatalog catalog(Optional<Path> origin) {
        try {
            var catalog = load(origin);
            if (findsIncidents && origin.isPresent()) {
                catalog.sources().forEach(LessonCommands::validate); // before a lab is replaced
            }
            return catalog;
        } catch (InvalidLessonException e) {
            throw new LabException(LabException.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
        }
    }

    private LessonCatalog load(Optional<Path> origin) {
        var programs = session.context().programLocator();
        if (origin.isEmpty()) {
            return findsIncidents ? BuiltInLessons.incidents(programs) : BuiltInLessons.of(programs);
        }
        var all = LessonCatalog.at(origin.get());
        var wanted = findsIncidents ? all.incidents() : all.lessons();
        if (wanted.sources().isEmpty()) {
            throw OptionValues.invalid("%s holds no %s: use `labctl %s` for it"
                    .formatted(origin.get(), kind(), findsIncidents ? "lesson" : "incident"));
        }
        return wanted;
    }

    /** The folder or pack that the argument names; empty for a built-in one. */
    public Optional<Path> origin(String arg) {
        var builtIn = catalog(Optional.empty());
        if (builtIn.find(arg).isPresent()) {
            return Optional.empty();
        }
        var path = session.folder().resolve(arg).normalize();
        if (!Files.exists(path)) {
            throw unknown(arg, builtIn);
        }
        return Optional.of(path);
    }

    /** All that the argument names, or the one of them with this name. */
    public List<RawLesson> select(String arg, Optional<String> name) {
        var origin = origin(arg);
        var catalog = catalog(origin);
        if (origin.isEmpty() && name.isPresent()) {
            throw OptionValues.invalid("'%s' is not a pack: name one %s".formatted(arg, kind()));
        }
        var wanted = origin.isEmpty() ? Optional.of(arg) : name;
        if (wanted.isEmpty()) {
            return catalog.sources();
        }
        return List.of(catalog.find(wanted.get()).orElseThrow(() -> unknown(wanted.get(), catalog)));
    }

    /** Keeps only the text in the participant's language. */
    public RawLesson localize(RawLesson files) {
        var variables = session.environment();
        var locale = Stream.of(
                        UserLocale.lcAll(variables),
                        variables.getOrDefault("LC_MESSAGES", ""),
                        variables.getOrDefault("LANG", ""))
                .filter(it -> !it.isEmpty())
                .findFirst();
        return files.localized(locale.orElse("").replaceFirst("[^a-z].*", ""));
    }

    /** Creates a folder with a small working example, and returns what to do next. */
    public String createTemplate(String name) throws IOException {
        var folder = session.folder().resolve(name).normalize();
        if (!String.valueOf(folder.getFileName()).matches(RawLesson.FOLDER)) {
            throw OptionValues.invalid(name + ": use lowercase letters, digits and dashes, as in 01-my-" + kind());
        }
        if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            throw OptionValues.invalid(name + " already exists: choose another name");
        }
        Files.createDirectories(folder);
        for (var file : List.of(RawLesson.RULES, RawLesson.TEXT)) {
            try (var template =
                    ExerciseFinder.class.getResourceAsStream("/turtlelab/labctl/cli/%s/%s".formatted(kind(), file))) {
                Files.copy(Objects.requireNonNull(template), folder.resolve(file));
            }
        }
        var advice = "Edit %1$s/lesson.yaml and %1$s/text.md."
                + " Then test it with `labctl %2$s test %1$s`, and try it with `labctl %2$s start %1$s`.";
        return advice.formatted(name.contains("/") ? name : "./" + name, kind());
    }

    private LabException unknown(String arg, LessonCatalog catalog) {
        var advice = Spelling.nearest(arg, catalog.names())
                .map("did you mean '%s'?"::formatted)
                .orElse("see `labctl %s list`".formatted(kind()));
        return OptionValues.invalid("there is no %s, folder or pack '%s': %s".formatted(kind(), arg, advice));
    }

    private String kind() {
        return findsIncidents ? "incident" : "lesson";
    }
}
