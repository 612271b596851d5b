package turtlelab.join.jar;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;

/**
 * One jar with what Java would find on a class path of many. Of classes for several versions of
 * Java it has the one for the Java that runs this. What libraries say of their licences is in its
 * folder {@code licenses}.
 */
public final class OneJar {
    /** Of one jar only: who signed it, what module it was, what is where in it. */
    private static final Pattern NEEDLESS =
            Pattern.compile(
                    "module-info\\.class|OSGI-INF/.*|META-INF/(MANIFEST\\.MF|INDEX\\.LIST"
                        + "|[^/]*\\.(SF|[RD]SA)|maven/.*/pom\\.xml|native-image/.*|proguard/.*)");

    private static final Pattern LICENSE = Pattern.compile("META-INF/([^/]*(LICENSE|NOTICE)[^/]*)");

    /** Lists, of which Java reads those of all jars, one after the other. */
    private static final Pattern LIST =
            Pattern.compile("META-INF/(services/.*|io\\.netty\\.versions\\.properties)");

    /** Of all entries, so that the jar is the same each time it is made. */
    private static final LocalDateTime TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    private final Map<String, byte[]> contents = new TreeMap<>();

    private OneJar() {}

    /** {@code TARGET PROGRAM LIBRARY...}: a program's only jar, as packages have it. */
    public static void main(String[] args) throws IOException {
        var jars = Stream.of(args).skip(1).map(Path::of).toList();
        try (var program = new JarFile(args[1])) {
            of(jars).write(Path.of(args[0]), program.getManifest(), Deflater.DEFAULT_COMPRESSION);
        }
    }

    /** Reads these jars; two that have a file of one name are refused. */
    static OneJar of(List<Path> jars) throws IOException {
        var one = new OneJar();
        for (var jar : jars) {
            one.add(jar);
        }
        new OldClasses(one.contents).renew();
        return one;
    }

    private void add(Path path) throws IOException {
        var library = String.valueOf(path.getFileName()).replace(".jar", "");
        try (var jar = new JarFile(path.toFile(), false, JarFile.OPEN_READ, Runtime.version())) {
            for (var entry : jar.versionedStream().filter(OneJar::isNeeded).toList()) {
                var license = LICENSE.matcher(entry.getName());
                var name =
                        license.matches()
                                ? "licenses/" + library + "/" + license.group(1)
                                : entry.getName();
                try (var content = jar.getInputStream(entry)) {
                    add(name, content.readAllBytes(), path);
                }
            }
        }
    }

    private static boolean isNeeded(JarEntry entry) {
        return !entry.isDirectory() && !NEEDLESS.matcher(entry.getName()).matches();
    }

    private void add(String name, byte[] content, Path jar) throws IOException {
        var earlier = contents.putIfAbsent(name, content);
        if (earlier == null) {
            return;
        }
        if (!LIST.matcher(name).matches()) {
            throw new IOException(
                    "%s is in %s and in another library: exclude one of them".formatted(name, jar));
        }
        var both = new String(earlier, UTF_8) + "\n" + new String(content, UTF_8);
        contents.put(name, both.getBytes(UTF_8));
    }

    /** By renaming, since programs may run from the file that is there. */
    void write(Path target, Manifest manifest, int compression) throws IOException {
        var fresh = target.resolveSibling(target.getFileName() + ".new");
        try (var jar =
                new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(fresh)))) {
            jar.setLevel(compression);
            begin(jar, JarFile.MANIFEST_NAME);
            manifest.write(jar);
            for (var file : contents.entrySet()) {
                begin(jar, file.getKey());
                jar.write(file.getValue());
            }
        }
        Files.move(fresh, target, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void begin(JarOutputStream jar, String name) throws IOException {
        var entry = new JarEntry(name);
        entry.setTimeLocal(TIME);
        jar.putNextEntry(entry);
    }
}
