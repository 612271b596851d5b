package turtlelab.labctl.doctor.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import turtlelab.common.host.HostFiles;
import turtlelab.drivers.exec.LabException;

/** The file that a report is written to. It never replaces another file. */
public record ReportFile(Path path) {
    private static final String NAME = "labctl-doctor";

    /**
     * Chooses the file before the report is collected, which may take a minute.
     *
     * @param requested the user's file; empty for an unused default name
     * @throws LabException if the file exists or cannot be created
     */
    public static ReportFile in(Path folder, String requested) {
        var file = requested.isEmpty() ? unused(folder) : folder.resolve(requested);
        if (exists(file)) {
            throw LabException.invalid("%s exists: remove it, or name another file".formatted(file));
        }
        var parent = file.toAbsolutePath().resolveSibling("");
        // Files.isWritable evaluates the access rules of Windows itself, and can wrongly say no.
        if (!Files.isDirectory(parent) || !parent.toFile().canWrite()) {
            throw LabException.invalid("cannot write to %s: name another file, as in --report %s"
                    .formatted(parent, HostFiles.shortTempFolder().resolve("report.txt")));
        }
        return new ReportFile(file.toAbsolutePath().normalize());
    }

    private static Path unused(Path folder) {
        var file = folder.resolve(NAME + ".txt");
        for (int number = 2; exists(file); number++) {
            file = folder.resolve("%s-%d.txt".formatted(NAME, number));
        }
        return file;
    }

    private static boolean exists(Path file) {
        return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
    }

    public void write(String text) {
        try {
            Files.writeString(path, text, StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
