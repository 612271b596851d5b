package turtlelab.labctl.fault.action;

import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeData;

/** The operations with which an exercise loses a node's data, or sets it back as a restored disk image would. */
public record DiskEditor(LiveLab lab, NodeSpec node) {
    /** Keeps a copy of the data. The node is paused meanwhile, so that the copy shows one moment. */
    public void copy() throws InterruptedException {
        run("rm", "-rf", path("older"));
        var pause = new PauseFault(lab, node);
        pause.inject();
        try {
            run("cp", "-Rp", path("member"), path("older"));
        } finally {
            pause.heal();
        }
    }

    /** Kills the node, and deletes its data. */
    public void erase() throws InterruptedException {
        new KillFault(lab, node).inject();
        NodeData.of(lab, node).delete();
    }

    /** Kills the node, and gives it the data of the copy. */
    public void restoreCopy() throws InterruptedException {
        erase();
        run("mv", path("older"), path("member"));
    }

    private String path(String name) {
        return lab.placement(node).data().resolve(name).toString();
    }

    private void run(String... command) {
        lab.driver().shell(node).expect(ShellCommand.of(command));
    }
}
