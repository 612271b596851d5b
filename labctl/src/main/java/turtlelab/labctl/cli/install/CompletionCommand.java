package turtlelab.labctl.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.install.CompletionShell;

/** {@code labctl completion}. */
@Command(
        name = "completion",
        header = "Print a shell completion script; `labctl install` installs it.",
        footer = {"%nExample:", "  labctl completion bash"})
public final class CompletionCommand implements Runnable {

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Parameters(paramLabel = "SHELL", description = "${COMPLETION-CANDIDATES}.")
    private CompletionShell shell = CompletionShell.BASH;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        if (spec != null) {
            var script = shell.script(CompletionTreeBuilder.of(spec.root()));
            run.session().streams().out().writeBytes(script.getBytes(UTF_8));
        }
    }
}
