package turtlelab.labctl.doctor.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import turtlelab.common.base.IoErrors;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellOutput;

/**
 * A titled part of a report. One thread collects it; another may read it at any time, so that a
 * section which fails or times out keeps what it has found.
 */
final class ReportSection {
    private static final int MAX_FILE_BYTES = 256 << 10;

    private final String title;
    private final Consumer<ReportSection> collector;
    private final List<Part> parts = new CopyOnWriteArrayList<>();

    /**
     * A text that is redacted as a whole.
     *
     * @param isSettings whether it has settings, whose secret values may recur elsewhere
     */
    record Part(String text, boolean isSettings) {}

    ReportSection(String title, Consumer<ReportSection> collector) {
        this.title = title;
        this.collector = collector;
    }

    String title() {
        return title;
    }

    List<Part> parts() {
        return List.copyOf(parts);
    }

    void collect() {
        attempt(() -> collector.accept(this));
    }

    /** Runs a step and notes its failure: even a bug in labctl belongs in the report. */
    void attempt(Runnable step) {
        if (Thread.currentThread().isInterrupted()) {
            return; // past the deadline
        }
        try {
            step.run();
        } catch (RuntimeException e) {
            add("failed: " + describe(e));
        }
    }

    static String describe(RuntimeException failure) {
        return failure instanceof LabException ? String.valueOf(failure.getMessage()) : failure.toString();
    }

    void add(String text) {
        parts.add(new Part(text, false));
    }

    void addSettings(String text) {
        parts.add(new Part(text, true));
    }

    void addHeading(Object heading) {
        add("--- " + heading);
    }

    void addOutput(ShellOutput output) {
        add(output.out());
        add(output.err());
        if (!output.succeeded()) {
            add("(exit code %d)".formatted(output.exitCode()));
        }
    }

    /** Adds a file if it exists, without comments: no name marks a secret in them. */
    void addSettingsFile(Path file) {
        addFile(file, text -> addSettings(withoutComments(text)));
    }

    /** Keeps the line numbers, which error messages refer to. */
    static String withoutComments(String text) {
        return text.replaceAll("(?m)(^|[ \\t])#.*$", "$1#");
    }

    /** Adds the end of a log file if it exists. */
    void addLogFile(Path file) {
        addFile(file, text -> add(LogExcerpt.of(text)));
    }

    private void addFile(Path file, Consumer<String> adder) {
        if (!Files.isRegularFile(file)) {
            return;
        }
        addHeading(file);
        try (var input = new RandomAccessFile(file.toFile(), "r")) {
            long length = input.length();
            var bytes = new byte[(int) Math.min(length, MAX_FILE_BYTES)];
            input.seek(length - bytes.length);
            input.readFully(bytes);
            var text = new String(bytes, UTF_8);
            // A line that has lost its beginning may have lost the name that marks a secret.
            adder.accept(length > bytes.length ? text.replaceFirst("^[^\\n]*", "...") : text);
        } catch (IOException e) {
            add("failed: " + IoErrors.describe(e));
        }
    }
}
