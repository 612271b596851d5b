package turtlelab.labctl.cli.certs;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.lab.LabCertificates;

/** {@code labctl certs renew}. */
@Command(
        name = "renew",
        header = "Reissue certificates; no node has to restart.",
        description = "Without a name, it renews all certificates that were not revoked.",
        footer = {"%nExamples:", "  labctl certs renew", "  labctl certs renew turtle2 --days 30"})
final class CertsRenewCommand implements Callable<Integer> {
    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final ValidityOption validity = new ValidityOption();

    @Parameters(arity = "0..*", paramLabel = "NAME", description = CertsCommand.NAMES)
    private List<String> names = List.of();

    @Override
    public Integer call() throws InterruptedException {
        var lab = options.planned(Optional.empty());
        var certs = new LabCertificates(lab);
        var subjects = names.isEmpty()
                ? certs.subjects().stream()
                        .filter(it -> !lab.authority().hasRevoked(it))
                        .toList()
                : CertsCommand.select(options, certs, names);
        return CertsCommand.change(
                options, certs, subjects, it -> lab.authority().renew(it, validity.duration()), "renewed");
    }
}
