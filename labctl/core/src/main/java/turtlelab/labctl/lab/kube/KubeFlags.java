package turtlelab.labctl.lab.kube;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The user's flags for kube-apiserver, which runs in a folder of its own. */
public final class KubeFlags {
    private static final Pattern TAKES_PATH =
            Pattern.compile("--(?!runtime-config$)[a-z-]*(file|config|path|dir|certificate|authority|client-key)");

    private KubeFlags() {}

    /** The flags with their relative paths resolved against the user's folder. */
    public static List<String> resolvePaths(List<String> flags, Path folder) {
        var resolved = new ArrayList<String>();
        var previous = "";
        for (var word : flags) {
            var parts = word.split("=", 2);
            if (TAKES_PATH.matcher(previous).matches()) {
                resolved.add(resolve(word, folder));
            } else if (parts.length == 2 && TAKES_PATH.matcher(parts[0]).matches()) {
                resolved.add(parts[0] + "=" + resolve(parts[1], folder));
            } else {
                resolved.add(word);
            }
            previous = word;
        }
        return resolved;
    }

    /** An empty path turns a feature off, and a dash is the standard output. */
    private static String resolve(String path, Path folder) {
        return path.isEmpty() || path.startsWith("-")
                ? path
                : folder.resolve(path).toAbsolutePath().toString();
    }
}
