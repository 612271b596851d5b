package turtlelab.labctl.cli.certs;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.lab.LabCertificates;
import turtlelab.labctl.provider.ClientVariables;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl certs env}. */
@Command(
        name = "env",
        header = "Print the variables that any etcdctl needs for the lab.",
        description = "For a shell: eval \"$(labctl certs env)\"",
        footer = {"%nExamples:", "  labctl certs env", "  labctl certs env alice"})
final class CertsEnvCommand implements Callable<Integer> {
    @Mixin
    private final LabOptions options = new LabOptions();

    @Parameters(arity = "0..1", paramLabel = "USER", description = "The user whose certificate to use (default: root).")
    private String user = "root";

    @Override
    public Integer call() {
        var lab = options.planned(Optional.empty());
        var certs = new LabCertificates(lab);
        ClientVariables.exports(lab, certs.named(List.of(user)).getFirst())
                .forEach(options.session().streams().out()::println);
        return ExitCodes.OK;
    }
}
