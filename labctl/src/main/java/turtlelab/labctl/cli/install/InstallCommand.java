package turtlelab.labctl.cli.install;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.ThisRun;
import turtlelab.labctl.install.Advice;

/** {@code labctl install}. */
@Command(
        name = "install",
        header = "Put labctl and its completion where your shell finds them.",
        description =
                "Installs a link to this labctl in ~/.local/bin, and completion for bash, zsh and fish; as root for all users, in /usr/local. Other programs' files are left alone. Repeat it after an update, so that new commands are completed too.",
        footer = {"%nExample:", "  labctl install"})
public final class InstallCommand implements Callable<Integer> {

    @Mixin private final ThisRun run = new ThisRun();

    @Spec private @Nullable CommandSpec verb;

    @Override
    public Integer call() {
        var launcher = OwnLauncher.find();
        if (launcher.isEmpty() || verb == null) {
            run.tell(OwnLauncher.PACKAGED);
            return ExitCodes.OK;
        }
        var installation = OwnLauncher.installation(launcher.get(), run.session().environment());
        installation.install(Grammar.of(verb.root())).forEach(it -> run.print("installed " + it));
        new Advice(installation.places(), run.session().environment()).lines().forEach(run::tell);
        return ExitCodes.OK;
    }
}
