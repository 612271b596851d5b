package turtlelab.labctl.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import turtlelab.common.base.LockFile;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;

/** The lock for injecting and healing faults. */
final class FaultLock {

    /** Healing may have to wait for a machine to boot. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private FaultLock() {}

    static LockFile acquire(LiveLab lab) throws InterruptedException {
        try {
            var file = Files.createDirectories(lab.faultDaemon().path()).resolve("turn");
            return LockFile.tryAcquire(file, TIMEOUT, lab.time())
                    .orElseThrow(() -> new LabException(
                            LabException.Kind.RACE,
                            "another labctl has held the fault lock for ten minutes: stop it and retry"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
