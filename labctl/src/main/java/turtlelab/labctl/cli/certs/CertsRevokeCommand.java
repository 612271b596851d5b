package turtlelab.labctl.cli.certs;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.lab.LabCertificates;

/** {@code labctl certs revoke}. */
@Command(
        name = "revoke",
        header = "Revoke a certificate and its predecessors on all nodes.",
        description = "`labctl certs renew NAME` issues a new one, with a new key.",
        footer = {"%nExamples:", "  labctl certs revoke alice"})
final class CertsRevokeCommand implements Callable<Integer> {
    @Mixin
    private final LabOptions options = new LabOptions();

    @Parameters(arity = "1..*", paramLabel = "NAME", description = CertsCommand.NAMES)
    private List<String> names = List.of();

    @Override
    public Integer call() throws InterruptedException {
        var lab = options.planned(Optional.empty());
        var certs = new LabCertificates(lab);
        return CertsCommand.change(
                options, certs, CertsCommand.select(options, certs, names), lab.authority()::revoke, "revoked");
    }
}
