package turtlelab.labctl.cli.lifecycle;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.classroom.agenda.AgendaCheck;
import turtlelab.classroom.agenda.AgendaPlan;
import turtlelab.common.base.Json;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeCountOption;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.doctor.Doctor;
import turtlelab.labctl.doctor.report.BugReport;
import turtlelab.labctl.doctor.report.ReportFile;
import turtlelab.labctl.lab.LabctlVersion;
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.lab.preflight.ResourceCheck;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl doctor}. */
@Command(
        name = "doctor",
        header = "Diagnose what keeps the lab from working, and suggest fixes.",
        description = "Checks Java, disk, memory, file limits, programs, ports, members and what the driver needs;"
                + " changes nothing. A repair may take several steps, so run it again after each."
                + " Exits with 7 when there is a problem.",
        footer = {
            "%nExamples:",
            "  labctl doctor",
            "  labctl doctor --engine etcd --nodes 5",
            "  labctl doctor --agenda full-day --seats 20",
            "  labctl doctor --json",
            "  labctl doctor --report"
        })
public final class DoctorCommand implements Callable<Integer> {

    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(90);

    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final NodeCountOption count = new NodeCountOption();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(
            names = "--report",
            arity = "0..1",
            paramLabel = "FILE",
            description = "Write the findings, versions, configuration and recent logs to a new file"
                    + " (default: labctl-doctor.txt), without keys or passwords."
                    + " Prints its path, and exits with 0 even if there is a problem.")
    private @Nullable String report;

    @Option(
            names = "--agenda",
            paramLabel = "FILE",
            description = "Also check that each item of this agenda can run: a file, half-day or full-day.")
    private @Nullable String agenda;

    @Option(
            names = "--seats",
            paramLabel = "N",
            description = "With --agenda: the number of seats that this machine is to host (default: 1).")
    private @Nullable Integer seats;

    @Override
    public Integer call() throws InterruptedException {
        if (agenda == null ? seats != null : report != null) {
            throw OptionValues.invalid("--seats needs --agenda, and --agenda excludes --report");
        }
        if (report != null) {
            writeReport(report);
            return ExitCodes.OK;
        }
        var session = options.session();
        var lab = options.planned(count.value());
        var findings = new ArrayList<>(new Doctor(lab, session.environment()).examine());
        if (agenda != null) {
            var programs = session.context().programLocator();
            int wanted = Objects.requireNonNullElse(seats, 1);
            OptionValues.atLeast(1, "--seats", wanted);
            findings.addAll(new AgendaCheck(AgendaPlan.load(agenda, session.folder(), programs), programs)
                    .examine(wanted, new ResourceCheck(lab).availableMemory()));
            findings.add(AgendaCheck.examineCpus(wanted, Runtime.getRuntime().availableProcessors()));
        }
        long problems = findings.stream().filter(Diagnostic::isProblem).count();
        var out = session.streams().out();
        if (json) {
            out.println(Json.write(findings.stream().map(FindingJson::of).toList()));
        } else {
            print(findings, problems, out);
        }
        return problems == 0 ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }

    private void writeReport(String requested) throws InterruptedException {
        if (json) {
            throw OptionValues.invalid("--report writes text: leave out --json");
        }
        var session = options.session();
        var file = ReportFile.in(session.folder(), requested);
        var nodes = count.value();
        var err = session.streams().err();
        err.printf("Collecting the report; this takes at most %d s.%n", REPORT_TIMEOUT.toSeconds());
        var collector = new BugReport(options.labFile(), options.folder(), session.environment(), LabctlVersion.get());
        file.write(collector.collect(() -> options.planned(nodes), REPORT_TIMEOUT));
        err.println("Keys and passwords are removed, but read the file before you share it.");
        session.streams().out().println(file.path());
    }

    /** A finding in JSON. */
    private record FindingJson(
            String level,
            String what,
            String cure,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String cause,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String node,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> details) {
        static FindingJson of(Diagnostic diagnostic) {
            return new FindingJson(
                    diagnostic.level().toString(),
                    diagnostic.what(),
                    diagnostic.fix(),
                    diagnostic.cause(),
                    diagnostic.node(),
                    diagnostic.details());
        }
    }

    private static void print(List<Diagnostic> findings, long problems, PrintStream out) {
        Doctor.format(findings).forEach(out::println);
        out.println(problems == 0 ? "No problem found." : "Problems: " + problems);
    }
}
