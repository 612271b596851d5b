package turtlelab.labctl.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import turtlelab.labctl.cli.open.ThisRun;
import turtlelab.labctl.install.Shell;

/** {@code labctl completion}. */
@Command(
        name = "completion",
        header = "Print a shell completion script; `labctl install` installs it.",
        footer = {"%nExample:", "  labctl completion bash"})
public final class CompletionCommand implements Runnable {

    @Mixin private final ThisRun run = new ThisRun();

    @Parameters(paramLabel = "SHELL", description = "${COMPLETION-CANDIDATES}.")
    private Shell shell = Shell.BASH;

    @Spec private @Nullable CommandSpec verb;

    @Override
    public void run() {
        if (verb != null) {
            var script = shell.script(Grammar.of(verb.root()));
            run.session().streams().out().writeBytes(script.getBytes(UTF_8));
        }
    }
}
