package turtlelab.labctl.cli.certs;

import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeArguments;
import turtlelab.labctl.lab.LabCertificates;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl certs}. */
@Command(
        name = "certs",
        header = "Create, show, renew, revoke and invalidate certificates.",
        description = "The certificates are in the state folder, and are removed by `labctl down`.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            CertsCreateCommand.class,
            CertsShowCommand.class,
            CertsEnvCommand.class,
            CertsRenewCommand.class,
            CertsRevokeCommand.class,
            CertsInvalidateCommand.class
        },
        footer = {"%nExamples:", "  labctl up --tls", "  labctl certs show", "  labctl certs invalidate turtle2"})
public final class CertsCommand {
    static final String NAMES = "Certificates, nodes or users: turtle1-peer, turtle1, leader, alice.";

    /** The certificates of these names. A role selects those of its nodes, unless a user has that name. */
    static List<CertSubject> select(LabOptions options, LabCertificates certs, List<String> names)
            throws InterruptedException {
        var subjects = certs.subjects();
        boolean areKnown = names.stream().allMatch(name -> subjects.stream().anyMatch(it -> it.matches(name)));
        return certs.named(areKnown ? names : new NodeArguments(certs.lab(), options.session()).expandRoles(names));
    }

    /** Changes certificates, copies them to the nodes, and prints the result. */
    static int change(
            LabOptions options,
            LabCertificates certs,
            List<CertSubject> subjects,
            Consumer<CertSubject> change,
            String done)
            throws InterruptedException {
        subjects.forEach(change);
        LabProvider.of(certs.lab()).deliverCertificates();
        var out = options.session().streams().out();
        subjects.forEach(it -> out.println(it.name() + ": " + done));
        out.println("This affects new connections; `labctl restart NODE` closes existing ones.");
        return ExitCodes.OK;
    }
}
