package turtlelab.labctl.cli.kube;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.lab.kube.KubeControlPlane;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl kube down}. */
@Command(
        name = "down",
        header = "Stop the control plane and remove its credentials.",
        description = "Its objects stay in the lab, below /registry. Safe to repeat.",
        footer = {"%nExamples:", "  labctl kube down"})
final class KubeDownCommand implements Callable<Integer> {
    @Mixin
    private final LabOptions options = new LabOptions();

    @Override
    public Integer call() throws InterruptedException {
        var lab = options.find();
        if (lab.isPresent()) {
            new KubeControlPlane(lab.get()).remove();
        }
        return ExitCodes.OK;
    }
}
