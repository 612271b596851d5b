package turtlelab.classroom.lesson.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDateTime;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * A ZIP archive of lesson directories, with digests in {@code sha256sum} format. It is read in
 * memory and never extracted, so no entry name becomes a path.
 */
public final class LessonPack {
    static final String DIGESTS = "SHA256SUMS";
    static final int MAX_BYTES = 5 << 20;
    private static final int MAX_ENTRIES = 2000;

    private LessonPack() {}

    /**
     * Packs these lessons reproducibly.
     *
     * @throws InvalidLessonException if one is invalid, or they are too large
     */
    public static byte[] of(LessonCatalog catalog) throws IOException {
        var files = new TreeMap<String, String>();
        for (var source : catalog.sources()) {
            var _ = source.isIncident() ? source.parseIncident().lesson() : source.parse();
            if (files.containsKey(source.folder() + "/" + RawLesson.RULES)) {
                throw new InvalidLessonException("two lessons are called %s: rename one".formatted(source.folder()));
            }
            source.files().forEach((name, text) -> files.put(source.folder() + "/" + name, text));
        }
        files.put(
                DIGESTS,
                files.entrySet().stream().map(it -> digestLine(it) + "\n").collect(joining()));
        if (files.values().stream().mapToLong(it -> it.getBytes(UTF_8).length).sum() > MAX_BYTES) {
            throw new InvalidLessonException("these lessons have more than 5 MB: make several packs");
        }
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes, UTF_8)) {
            for (var file : files.entrySet()) {
                var entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
                zip.putNextEntry(entry);
                zip.write(file.getValue().getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    static LessonCatalog read(Path path) throws IOException {
        var files = files(path);
        var digests = files.remove(DIGESTS);
        if (digests == null) {
            throw refused(path, "it is not a ZIP with a list of digests");
        }
        var listed = new HashSet<>(digests.lines().toList());
        for (var file : files.entrySet()) {
            if (!listed.remove(digestLine(file))) {
                throw refused(path, file.getKey() + " does not match its digest");
            }
        }
        if (!listed.isEmpty()) {
            throw refused(path, "a file that was packed is missing");
        }
        return LessonCatalog.of(path.toString(), files);
    }

    private static Map<String, String> files(Path path) throws IOException {
        var files = new TreeMap<String, String>();
        int left = MAX_BYTES;
        int entries = 0;
        try (var zip = new ZipInputStream(Files.newInputStream(path), ISO_8859_1)) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                var bytes = zip.readNBytes(left + 1);
                left -= bytes.length;
                entries++;
                if (left < 0 || entries > MAX_ENTRIES) {
                    throw refused(path, "it holds more than 5 MB, or thousands of files");
                }
                var name = entry.getName();
                if (name.equals(DIGESTS) || LessonCatalog.isLessonFile(name)) {
                    files.put(name, new String(bytes, UTF_8));
                } else if (!name.matches(RawLesson.FOLDER + "/")) {
                    throw refused(path, name.replaceAll("[^ -~]", "?") + " is not a lesson file");
                }
            }
        } catch (ZipException | EOFException | IllegalArgumentException _) {
            throw refused(path, "it is damaged");
        }
        return files;
    }

    private static InvalidLessonException refused(Path path, String why) {
        return new InvalidLessonException(
                "%s is refused, since %s: ask for a new one by `labctl lesson pack`".formatted(path, why));
    }

    private static String digestLine(Map.Entry<String, String> file) {
        try {
            var digest =
                    MessageDigest.getInstance("SHA-256").digest(file.getValue().getBytes(UTF_8));
            return HexFormat.of().formatHex(digest) + "  " + file.getKey();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
