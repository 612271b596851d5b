package turtlelab.labctl.doctor.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.labctl.lab.FaultDaemonProcess;
import turtlelab.labctl.lab.LabFolder;

/**
 * The sections of a report that quote a lab's files. They parse nothing, so they work for a broken
 * lab. Only files of known names are read: the same folders hold private keys.
 */
record FileSections(Path labFile, LabFolder state) {

    ReportSection configuration() {
        return new ReportSection("Configuration", section -> {
            section.addSettingsFile(labFile);
            section.addSettingsFile(nearest("cloud.yaml"));
            Stream.of("lab.json", "containers", "namespaces")
                    .forEach(name -> section.addSettingsFile(state.path().resolve(name)));
        });
    }

    ReportSection vagrant() {
        return new ReportSection("Vagrant machines", this::addMachines);
    }

    private void addMachines(ReportSection section) {
        var project = nearest("Vagrantfile").resolveSibling("");
        section.addSettingsFile(project.resolve(".vagrant/turtlelab.json"));
        section.addSettingsFile(project.resolve("packer/output/metadata.json"));
        for (var machine : list(project.resolve(".vagrant/machines"))) {
            for (var provider : list(machine)) {
                var status = Files.exists(provider.resolve("id")) ? "created" : "not created";
                section.add("%s: provider %s, %s".formatted(machine.getFileName(), provider.getFileName(), status));
                section.addSettingsFile(provider.resolve("box_meta"));
                section.addSettingsFile(provider.resolve("endpoints.json"));
            }
        }
    }

    ReportSection faultDaemon() {
        var daemon = new FaultDaemonProcess(state);
        return new ReportSection("Fault daemon", section -> {
            section.addSettingsFile(daemon.path().resolve("faults.json"));
            section.addLogFile(daemon.log());
        });
    }

    ReportSection serverLogs() {
        return new ReportSection(
                "Room and view", section -> list(state.serverLogs()).reversed().forEach(section::addLogFile));
    }

    /** The output of starts on machines, which is here even while they are down. */
    ReportSection startLogs() {
        return new ReportSection(
                "Start logs",
                section -> list(state.path()).stream()
                        .filter(it -> it.toString().endsWith(".log"))
                        .forEach(section::addLogFile));
    }

    /** The logs of nodes on this host, for a lab whose driver cannot be asked. */
    ReportSection nodeLogs() {
        return new ReportSection(
                "Node logs",
                section -> list(state.path())
                        .forEach(home -> section.addLogFile(home.resolve(home.getFileName() + ".log"))));
    }

    /** The file of this name beside the lab's file or above; it need not exist. */
    private Path nearest(String name) {
        var beside = labFile.toAbsolutePath().resolveSibling(name);
        for (var above = beside.getParent(); above != null; above = above.getParent()) {
            if (Files.exists(above.resolve(name))) {
                return above.resolve(name);
            }
        }
        return beside;
    }

    private static List<Path> list(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var files = Files.list(folder)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
