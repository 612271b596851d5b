package turtlelab.node.storage.files;

import java.io.IOException;
import java.util.List;

/**
 * The directory of the state file. Directory changes survive a power loss only after {@link #sync}.
 * Thread interrupts have no effect.
 */
public interface StateFolder {
    /** A file's name for messages. */
    String describe(String name);

    /** The names of all files, in order. */
    List<String> list() throws IOException;

    /**
     * Opens and locks a file, creating it with owner-only access if absent.
     *
     * @throws FileInUseException if it is already open, here or in another process
     */
    StateFile open(String name) throws IOException;

    /** Renames a file atomically, replacing any existing target. */
    void rename(String from, String to) throws IOException;

    /** Removes a file, if it is there. */
    void delete(String name) throws IOException;

    /** Makes all earlier creates, renames and deletes durable. */
    void sync() throws IOException;

    /** Thrown when a file is already open. */
    final class FileInUseException extends IOException {
        private static final long serialVersionUID = 1;

        public FileInUseException(String name) {
            super(name + " is in use by another process");
        }
    }
}
