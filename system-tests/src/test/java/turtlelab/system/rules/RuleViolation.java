package turtlelab.system.rules;

import java.nio.file.Path;

/** A violation of a repository rule, formatted so that an editor can jump to it. */
record RuleViolation(Path file, int line, String message) {

    @Override
    public String toString() {
        return file + ":" + line + ": " + message;
    }
}
