package turtlelab.labctl.cli.certs;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.labctl.cert.Bearer;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.lab.action.Certify;

/** {@code labctl certs create}. */
@Command(
        name = "create",
        header = "Create the CA and all missing certificates.",
        description = "`labctl up --tls` does this automatically. Safe to repeat.",
        footer = {
            "%nExamples:",
            "  labctl certs create",
            "  labctl certs create --user alice --days 7"
        })
final class CertsCreateCommand implements Callable<Integer> {
    @Mixin private final LabOptions options = new LabOptions();

    @Mixin private final Life life = new Life();

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "Also issue a client certificate for this user. May be repeated.")
    private List<String> users = List.of();

    @Override
    public Integer call() {
        var lab = options.planned(Optional.empty());
        var certify = new Certify(lab);
        var length = life.length();
        var wanted = users.stream().map(Bearer::user).toList();
        var authority = lab.authority();
        authority.found();
        Stream.concat(certify.bearers().stream(), wanted.stream())
                .forEach(it -> authority.provide(it, length));
        CertsShowCommand.print(certify, options.session());
        return ExitCodes.OK;
    }
}
