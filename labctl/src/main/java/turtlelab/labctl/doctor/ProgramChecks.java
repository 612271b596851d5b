package turtlelab.labctl.doctor;

import java.util.List;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.Programs;
import turtlelab.labctl.lab.room.Finding;

/**
 * Doctor checks that the engine and the optional etcd tools are installed.
 */
record ProgramChecks(Engine engine, Programs programs) {

    List<Finding> findings() {
        return List.of(daemon(), etcd(), etcdctl());
    }

    private Finding daemon() {
        try {
            return Finding.ok("engine %s: %s".formatted(engine, programs.daemon(engine)));
        } catch (LabFailure e) {
            return Finding.problem(
                    "engine %s cannot run".formatted(engine), String.valueOf(e.getMessage()));
        }
    }

    private Finding etcd() {
        return programs.onPath("etcd")
                .map(path -> Finding.ok("etcd for comparison: " + path))
                .orElseGet(
                        () ->
                                Finding.note(
                                        "no etcd to compare with (--engine etcd)",
                                        "apt install etcd-server"));
    }

    private Finding etcdctl() {
        return programs.onPath("etcdctl")
                .map(path -> Finding.ok("etcdctl: " + path))
                .orElseGet(
                        () ->
                                Finding.note(
                                        "upstream etcdctl is not installed",
                                        "use labctl ctl, or apt install etcd-client"));
    }
}
