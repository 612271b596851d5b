package turtlelab.labctl.doctor;

import java.util.List;
import java.util.stream.Collectors;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.Diagnostic;

/** Doctor checks that the engine and the optional etcd tools are installed. */
record ProgramChecks(LiveLab lab) {

    List<Diagnostic> findings() {
        return List.of(daemon(), etcd(), etcdctl());
    }

    private Diagnostic daemon() {
        var engine = lab.spec().engine();
        try {
            var chosen = lab.spec().nodes().stream()
                    .flatMap(it -> lab.engine().etcd(it).stream())
                    .distinct()
                    .map(it -> "%s (%s)".formatted(it.path(), it.version()))
                    .collect(Collectors.joining(", "));
            var what = "engine %s: %s"
                    .formatted(engine, chosen.isEmpty() ? lab.programs().daemon(engine) : chosen);
            var warnings = lab.engine().versionWarnings();
            return warnings.isEmpty()
                    ? Diagnostic.ok(what)
                    : Diagnostic.note(what + "; " + String.join("; ", warnings), "");
        } catch (LabException e) {
            return Diagnostic.problem("engine %s cannot run".formatted(engine), String.valueOf(e.getMessage()));
        }
    }

    private Diagnostic etcd() {
        return lab.programs()
                .onPath("etcd")
                .map(path -> Diagnostic.ok("etcd for comparison: " + path))
                .orElseGet(
                        () -> Diagnostic.note("no etcd to compare with (--engine etcd)", "labctl tools install etcd"));
    }

    private Diagnostic etcdctl() {
        return lab.programs()
                .onPath("etcdctl")
                .map(path -> Diagnostic.ok("etcdctl: " + path))
                .orElseGet(() -> Diagnostic.note(
                        "upstream etcdctl is not installed", "use labctl ctl, or labctl tools install etcd"));
    }
}
