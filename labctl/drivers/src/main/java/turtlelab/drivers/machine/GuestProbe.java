package turtlelab.drivers.machine;

import java.time.Duration;
import java.time.Instant;
import turtlelab.drivers.api.GuestState;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;

/** A reader of a machine's clock and programs, with one command. */
public final class GuestProbe {
    /** The clock is read last, so that the time to log in does not count as a lag. */
    private static final String SCRIPT = "echo \"$(cat /usr/lib/labctl/share/build 2>/dev/null)\";"
            + " pid=$(systemctl show --property=MainPID --value $0);"
            + " ls -l /proc/$pid/fd 2>/dev/null | grep -c '/turtled.jar (deleted)$'; date +%s%3N";

    private GuestProbe() {}

    /** Asks the machine that has this shell and this systemd unit. */
    public static GuestState read(Shell shell, String unit) {
        var before = Instant.now();
        var output = shell.expect(ShellCommand.of("/bin/sh", "-c", SCRIPT, unit));
        return parse(output, before, Instant.now());
    }

    /** The state in the output of a query that has run between these two readings of the host's clock. */
    static GuestState parse(String output, Instant before, Instant after) {
        var lines = output.lines().toList();
        if (lines.size() != 3 || !lines.getLast().matches("\\d{1,18}")) {
            throw LabException.unavailable("a machine did not tell its time, but printed: " + output.strip());
        }
        var guestTime = Instant.ofEpochMilli(Long.parseLong(lines.getLast()));
        return new GuestState(
                Duration.between(guestTime, after),
                Duration.between(before, after),
                lines.getFirst(),
                !lines.get(1).equals("0"));
    }
}
