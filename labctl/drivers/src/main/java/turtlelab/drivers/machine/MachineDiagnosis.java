package turtlelab.drivers.machine;

import java.util.ArrayList;
import java.util.List;
import turtlelab.common.text.Printable;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;

/**
 * The output of {@code bootstrap/diagnose.sh} on a machine.
 *
 * @param fixes each in the form {@code CAUSE: REMEDY}
 * @param evidence the other lines: the end of the journal, SELinux denials and so on
 */
public record MachineDiagnosis(List<String> fixes, List<String> evidence) {
    private static final String FIX = "fix: ";

    public MachineDiagnosis {
        fixes = List.copyOf(fixes);
        evidence = List.copyOf(evidence);
    }

    /** The command that runs the script. */
    public static ShellCommand command() {
        return GuestScript.command("diagnose.sh");
    }

    /**
     * Diagnoses the machine; empty if that fails, so as not to hide the failure to be explained.
     */
    public static MachineDiagnosis of(Shell shell) {
        try {
            var lines = shell.run(command())
                    .out()
                    .lines()
                    .map(it -> Printable.line(it, " "))
                    .toList();
            return new MachineDiagnosis(
                    lines.stream()
                            .filter(it -> it.startsWith(FIX))
                            .map(it -> it.substring(FIX.length()))
                            .toList(),
                    lines.stream().filter(it -> !it.startsWith(FIX)).toList());
        } catch (LabException _) {
            return new MachineDiagnosis(List.of(), List.of());
        }
    }

    public boolean isEmpty() {
        return fixes.isEmpty() && evidence.isEmpty();
    }

    /** The failure with its cause on one line, then the fix, further causes and the evidence. */
    public String explain(String failure) {
        var lines = new ArrayList<String>();
        for (var fix : fixes) {
            var parts = fix.split(": ", 2);
            lines.add((lines.isEmpty() ? failure : "  also") + ": " + parts[0]);
            if (parts.length > 1) {
                lines.add("  " + FIX + parts[1]);
            }
        }
        if (lines.isEmpty()) {
            lines.add(failure + "; `labctl doctor --report` collects the details for a bug report");
        }
        evidence.forEach(line -> lines.add("  " + line));
        return String.join(System.lineSeparator(), lines);
    }
}
