package turtlelab.labctl.cli.certs;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.lab.LabCertificates;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl certs create}. */
@Command(
        name = "create",
        header = "Create the CA and all missing certificates.",
        description = "`labctl up --tls` does this automatically. Safe to repeat.",
        footer = {"%nExamples:", "  labctl certs create", "  labctl certs create --user alice --days 7"})
final class CertsCreateCommand implements Callable<Integer> {
    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final ValidityOption validity = new ValidityOption();

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "Also issue a client certificate for this user. May be repeated.")
    private List<String> users = List.of();

    @Override
    public Integer call() {
        var lab = options.planned(Optional.empty());
        var certs = new LabCertificates(lab);
        var length = validity.duration();
        var wanted = users.stream().map(CertSubject::user).toList();
        var ca = lab.authority();
        ca.initialize();
        Stream.concat(certs.subjects().stream(), wanted.stream()).forEach(it -> ca.issueIfMissing(it, length));
        CertsShowCommand.print(certs, options.session());
        return ExitCodes.OK;
    }
}
