package turtlelab.system.transcript;

import java.io.IOException;
import java.nio.file.Path;
import java.util.TreeSet;

/** The project's folder, as Git sees it. */
record GitCheckout(Path folder) {

    /** The files that differ from the commit, including ignored ones. */
    TreeSet<String> extras() throws IOException {
        var git = new ProcessBuilder("git", "status", "--porcelain", "--ignored")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        try (var output = git.inputReader()) {
            return new TreeSet<>(output.readAllLines());
        }
    }
}
