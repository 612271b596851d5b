package turtlelab.node.house;

import java.nio.file.Path;

/**
 * A violation of a repository rule, formatted so that an editor can jump to it.
 */
record Finding(Path file, int line, String what) {

    @Override
    public String toString() {
        return file + ":" + line + ": " + what;
    }
}
