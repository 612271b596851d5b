package turtlelab.labctl.lab.action;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ProgressReporter;

/** Copies restored data directories to machines. None is put in place before all have arrived. */
record DataUploader(LiveLab lab, MachineDriver machines, List<NodeSpec> nodes, ProgressReporter progress) {

    private static final Duration PACK_TIMEOUT = Duration.ofHours(1);

    private static final String UNPACK = "umask 077 && rm -rf \"$0/restoring\" && mkdir -p \"$0/restoring\""
            + " && tar -C \"$0/restoring\" -xf - && chown -R \"$1:\" \"$0\" && sync";
    private static final String COMMIT = "cd \"$0\" && mv restoring/member . && rmdir restoring && sync";

    /**
     * Uploads the folder of each node's name in {@code staging}.
     *
     * @throws LabException when a machine has data already
     */
    void upload(Path staging) throws InterruptedException {
        nodes.forEach(this::checkEmpty);
        InParallel.forEach(nodes, node -> send(node, staging.resolve(node.name())));
        try {
            InParallel.forEach(nodes, node -> machines.shell(node).expect(script(node, COMMIT)));
        } catch (LabException e) {
            throw new LabException(
                    e.kind(),
                    "%s%nOnly some nodes may be restored: run `labctl down` and begin again.".formatted(e.getMessage()),
                    e);
        }
    }

    private void checkEmpty(NodeSpec node) {
        if (!machines.shell(node).run(script(node, "test ! -e \"$0/member\"")).succeeded()) {
            throw RestoreAction.refused(node.name() + " has data: remove the lab with `labctl down`");
        }
    }

    private void send(NodeSpec node, Path data) {
        progress.stage(node.name(), "uploading its data");
        var archive = data.resolve("member.tar");
        var pack = ShellCommand.of("tar", "-C", data.toString(), "-cf", archive.toString(), "member");
        new LocalShell(PACK_TIMEOUT).expect(pack.with(Map.of("COPYFILE_DISABLE", "1")));
        machines.shell(node).upload(archive, script(node, UNPACK));
    }

    private ShellCommand script(NodeSpec node, String script) {
        return ShellCommand.of(
                "/bin/sh",
                "-c",
                script,
                lab.placement(node).data().toString(),
                machines.unit().name());
    }
}
