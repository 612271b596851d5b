package turtlelab.labctl.cli.install;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl uninstall}. */
@Command(
        name = "uninstall",
        header = "Remove what `labctl install` installed.",
        description = "Labs, this program and its folder are kept. Safe to repeat.",
        footer = {"%nExample:", "  labctl uninstall"})
public final class UninstallCommand implements Callable<Integer> {

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Override
    public Integer call() {
        var launcher = CheckoutLauncher.find();
        if (launcher.isEmpty()) {
            run.printErr(CheckoutLauncher.PACKAGED);
            return ExitCodes.OK;
        }
        var removed = CheckoutLauncher.installation(
                        launcher.get(), run.session().environment())
                .uninstall();
        removed.forEach(it -> run.print("removed " + it));
        if (removed.isEmpty()) {
            run.printErr("Nothing was installed: nothing to remove.");
        }
        return ExitCodes.OK;
    }
}
