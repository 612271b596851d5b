package turtlelab.labctl.cli.certs;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.labctl.cert.CertDefect;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.lab.LabCertificates;

/** {@code labctl certs invalidate}. */
@Command(
        name = "invalidate",
        header = "Replace a valid certificate with an invalid one.",
        description = "`labctl doctor` finds the flaw, and `labctl certs renew` repairs it.",
        footer = {
            "%nExamples:",
            "  labctl certs invalidate turtle2",
            "  labctl certs invalidate turtle1-server --as other-host"
        })
final class CertsInvalidateCommand implements Callable<Integer> {
    @Mixin
    private final LabOptions options = new LabOptions();

    @Parameters(arity = "1..*", paramLabel = "NAME", description = CertsCommand.NAMES)
    private List<String> names = List.of();

    @Option(names = "--as", paramLabel = "FLAW", description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private CertDefect defect = CertDefect.EXPIRED;

    @Override
    public Integer call() throws InterruptedException {
        var lab = options.planned(Optional.empty());
        var certs = new LabCertificates(lab);
        var subjects = CertsCommand.select(options, certs, names);
        if (defect == CertDefect.OTHER_HOST
                && subjects.stream().anyMatch(it -> it.hosts().isEmpty())) {
            throw OptionValues.invalid("--as other-host: a client's certificate names no host; name a node");
        }
        return CertsCommand.change(
                options, certs, subjects, it -> lab.authority().invalidate(it, defect), "invalidated (" + defect + ")");
    }
}
