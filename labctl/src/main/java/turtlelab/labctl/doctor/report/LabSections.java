package turtlelab.labctl.doctor.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.machine.MachineDiagnosis;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.doctor.Doctor;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.Diagnostic;

/** The sections of a report about a lab that could be opened, whether or not it exists yet. */
record LabSections(LiveLab lab, Map<String, String> environment) {

    private static final ShellCommand MACHINE_FACTS = ShellCommand.of(
            "/bin/sh",
            "-c",
            "PATH=$PATH:/usr/sbin:/sbin; grep ^PRETTY_NAME= /etc/os-release; uname -rm;"
                    + " date -u; getenforce 2>/dev/null; grep -E '^(Mem|Swap)' /proc/meminfo; df -h /; echo firewalld:"
                    + " $(systemctl is-active firewalld); ip -4 -brief address; ip -4 route");

    ReportSection summary() {
        return new ReportSection("Lab", this::addSummary);
    }

    private void addSummary(ReportSection section) {
        var config = lab.spec();
        section.add("state: %s%s".formatted(lab.folder().path(), exists() ? "" : " (no lab exists)"));
        section.add("driver: %s, engine: %s".formatted(config.driver(), config.engine()));
        section.add("configured box: " + config.box());
        for (var node : config.nodes()) {
            var urls = lab.urls(node);
            section.add("%s: clients %s, peers %s".formatted(node.name(), urls.client(), urls.peer()));
        }
        if (exists()) {
            section.add("endpoints from this host: " + lab.endpoints());
        }
    }

    private boolean exists() {
        return lab.folder().isRecorded() || lab.driver().hasExternalNodes();
    }

    ReportSection findings() {
        return new ReportSection("Findings", section -> {
            for (var check : new Doctor(lab, environment).checks()) {
                section.attempt(() -> Doctor.format(check.get().stream()
                                .map(Diagnostic::withoutDetails)
                                .toList())
                        .forEach(section::add));
            }
        });
    }

    List<ReportSection> nodes() {
        var sections = new ArrayList<ReportSection>();
        for (var node : exists() ? lab.spec().nodes() : List.<NodeSpec>of()) {
            sections.add(new ReportSection("Node " + node.name(), it -> addNode(it, node)));
        }
        return sections;
    }

    /** Ends at the first command if the machine is down. */
    private void addNode(ReportSection section, NodeSpec node) {
        var shell = lab.driver().shell(node);
        if (lab.driver() instanceof MachineDriver) {
            section.addHeading("machine");
            section.addOutput(shell.run(MACHINE_FACTS));
            section.addHeading("diagnose.sh");
            section.add(LogExcerpt.of(shell.run(MachineDiagnosis.command()).out()));
        }
        var file = lab.driver().location(node).conf();
        section.addHeading(file);
        var conf = shell.run(ShellCommand.of("cat", file.toString()));
        section.addSettings(ReportSection.withoutComments(conf.out() + conf.err()));
        section.addHeading("log");
        var log = shell.run(lab.driver().log(node, LogExcerpt.LINES_TO_READ, false));
        section.add(LogExcerpt.of(log.out()));
        section.add(log.err());
    }
}
