package turtlelab.labctl.cli.lifecycle;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Optional;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.timeline.recorder.FailureRecorder;

/**
 * The requests that the JUnit extension sends to {@code labctl temporary}: one on each line, with its number, a verb
 * and an argument. Each is answered by a line with "done" and that number.
 */
final class ExtensionRequests {
    private final PrintStream out;
    private LiveLab lab;

    /** Empty until a test names a client, since labctl's own watches would delay each graceful stop of etcd. */
    private Optional<FailureRecorder> recorder = Optional.empty();

    ExtensionRequests(LiveLab lab, PrintStream out) {
        this.lab = lab;
        this.out = out;
    }

    /** Returns at the end of the input. */
    void serve(InputStream in) throws IOException, InterruptedException {
        var lines = new BufferedReader(new InputStreamReader(in, UTF_8));
        try {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                var words = line.split(" ", 3);
                try {
                    execute(words[1], words[2]);
                } catch (IOException | RuntimeException e) { // a missing explanation must not end the tests' lab
                    out.println("failed: " + e);
                }
                out.println("done " + words[0]);
                out.flush();
            }
        } finally {
            recorder.ifPresent(FailureRecorder::close);
        }
    }

    private void execute(String verb, String argument) throws IOException, InterruptedException {
        switch (verb) {
            case "record" -> recorder = recorder.or(() -> Optional.of(new FailureRecorder(lab)));
            case "test" -> recorder.ifPresent(it -> it.beginTest(argument));
            case "login" -> {
                lab = lab.withLogin(argument);
                recorder.ifPresent(it -> it.setLab(lab));
            }
            case "explain" -> {
                if (recorder.isPresent()) {
                    recorder.get().explain(Path.of(argument));
                }
            }
            default -> throw new IllegalArgumentException("there is no request " + verb);
        }
    }
}
