package turtlelab.labctl.motion;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchService;
import java.util.function.Consumer;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.Source;

/**
 * Rings when a command changes a lab, so that nobody has to look often. Each such command makes or
 * replaces a file in the lab's folder or one below it; logs only grow, and do not ring.
 */
record FolderBell(Path folder, Runnable ring) implements Source {

    /** Rings also when it begins and when it cannot listen, since anything may have happened. */
    @Override
    public void follow(Consumer<Event> listener) throws InterruptedException {
        try (var changes = folder.getFileSystem().newWatchService()) {
            while (true) {
                listenToAll(changes);
                ring.run();
                var changed = changes.take();
                var _ = changed.pollEvents();
                var _ = changed.reset();
            }
        } catch (IOException _) { // a folder has just gone, or the machine has no watch left
            ring.run();
        }
    }

    private void listenToAll(WatchService changes) throws IOException {
        folder.register(changes, ENTRY_CREATE, ENTRY_DELETE);
        try (var below = Files.newDirectoryStream(folder, Files::isDirectory)) {
            for (var each : below) {
                each.register(changes, ENTRY_CREATE, ENTRY_DELETE);
            }
        }
    }
}
