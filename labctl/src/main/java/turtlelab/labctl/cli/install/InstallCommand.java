package turtlelab.labctl.cli.install;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.install.ShellSetupHints;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl install}. */
@Command(
        name = "install",
        header = "Put labctl and its completion where your shell finds them.",
        description = "Installs a link to this labctl in ~/.local/bin, and completion for bash, zsh and fish;"
                + " as root for all users, in /usr/local. Other programs' files are left alone."
                + " Repeat it after an update, so that new commands are completed too.",
        footer = {"%nExample:", "  labctl install"})
public final class InstallCommand implements Callable<Integer> {

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        var launcher = CheckoutLauncher.find();
        if (launcher.isEmpty() || spec == null) {
            run.printErr(CheckoutLauncher.PACKAGED);
            return ExitCodes.OK;
        }
        var installer =
                CheckoutLauncher.installation(launcher.get(), run.session().environment());
        installer.install(CompletionTreeBuilder.of(spec.root())).forEach(it -> run.print("installed " + it));
        new ShellSetupHints(installer.paths(), run.session().environment())
                .lines()
                .forEach(run::printErr);
        return ExitCodes.OK;
    }
}
