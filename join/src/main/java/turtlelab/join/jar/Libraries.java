package turtlelab.join.jar;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipException;

/**
 * Other people's jars as one, for a program of a checkout. It is left alone while they stay the
 * same: that spares a build two seconds, and an AOT cache is valid for one time of a jar only.
 */
public final class Libraries {
    private static final String MADE_OF = "Made-Of";

    private Libraries() {}

    /** {@code TARGET CLASS-PATH}. */
    public static void main(String[] args) throws IOException {
        var jars = Stream.of(args[1].split(File.pathSeparator, -1)).map(Path::of).toList();
        gather(Path.of(args[0]), jars);
    }

    /** Makes the target of these jars, unless it was made of them. */
    public static void gather(Path target, List<Path> jars) throws IOException {
        var sorted = jars.stream().sorted(Comparator.comparing(Libraries::name)).toList();
        var names = sorted.stream().map(Libraries::name).collect(Collectors.joining(" "));
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue(MADE_OF, names);
        if (!has(target, manifest)) {
            Files.createDirectories(target.toAbsolutePath().resolveSibling(""));
            OneJar.of(sorted).write(target, manifest, Deflater.NO_COMPRESSION);
        }
    }

    private static String name(Path jar) {
        return String.valueOf(jar.getFileName());
    }

    private static boolean has(Path jar, Manifest manifest) throws IOException {
        if (Files.notExists(jar)) {
            return false;
        }
        try (var made = new JarFile(jar.toFile(), false)) {
            return manifest.equals(made.getManifest());
        } catch (ZipException _) { // cut by a crash
            return false;
        }
    }
}
