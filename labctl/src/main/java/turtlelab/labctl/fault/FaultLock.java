package turtlelab.labctl.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;

/**
 * An exclusive file lock for injecting and healing faults. It is released at the latest when its
 * process exits.
 */
record FaultLock(FileChannel lock) implements AutoCloseable {

    /** Healing may have to wait for a machine to boot. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    static FaultLock acquire(LiveLab lab) throws InterruptedException {
        var deadline = Deadline.in(TIMEOUT, lab.time());
        try {
            var file = Files.createDirectories(lab.faultDaemon().path()).resolve("turn");
            while (!deadline.isOver()) {
                var lock =
                        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                if (lock.tryLock() != null) {
                    return new FaultLock(lock);
                }
                lock.close();
                lab.time().pause(Duration.ofMillis(20));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new LabException(
                LabException.Kind.RACE,
                "another labctl has held the fault lock for ten minutes: stop it and retry");
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
