package turtlelab.labctl.cli.lifecycle;

import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.common.base.Json;
import turtlelab.labctl.cli.support.ExitCodes;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeCountOption;
import turtlelab.labctl.doctor.Doctor;
import turtlelab.labctl.lab.preflight.Diagnostic;

/** {@code labctl doctor}. */
@Command(
        name = "doctor",
        header = "Diagnose what keeps the lab from working, and suggest fixes.",
        description =
                "Checks Java, disk, memory, file limits, programs, ports, processes and what the"
                        + " driver needs; changes nothing. Exits with 7 when there is a problem.",
        footer = {
            "%nExamples:",
            "  labctl doctor",
            "  labctl doctor --engine etcd --nodes 5",
            "  labctl doctor --json"
        })
public final class DoctorCommand implements Callable<Integer> {

    @Mixin private final LabOptions options = new LabOptions();
    @Mixin private final NodeCountOption count = new NodeCountOption();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        var session = options.session();
        var lab = options.planned(count.value());
        var findings = new Doctor(lab, session.environment()).examine();
        long problems = findings.stream().filter(Diagnostic::isProblem).count();
        var out = session.streams().out();
        if (json) {
            out.println(Json.write(findings.stream().map(FindingJson::of).toList()));
        } else {
            print(findings, problems, out);
        }
        return problems == 0 ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }

    /** A finding in JSON. */
    private record FindingJson(String level, String what, String cure) {
        static FindingJson of(Diagnostic diagnostic) {
            return new FindingJson(
                    diagnostic.level().toString(), diagnostic.what(), diagnostic.fix());
        }
    }

    private static void print(List<Diagnostic> findings, long problems, PrintStream out) {
        for (var diagnostic : findings) {
            out.println("%-8s %s".formatted(diagnostic.level(), diagnostic.what()));
            if (!diagnostic.fix().isEmpty()) {
                out.println("         fix: " + diagnostic.fix());
            }
        }
        out.println(problems == 0 ? "No problem found." : "Problems: " + problems);
    }
}
