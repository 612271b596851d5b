package turtlelab.labctl.lab.action;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.InParallel;
import turtlelab.labctl.cert.Authority;
import turtlelab.labctl.cert.Bearer;
import turtlelab.labctl.cert.Inspection;
import turtlelab.labctl.cert.NodePapers;
import turtlelab.labctl.lab.LiveLab;

/**
 * The operations on all certificates of an existing or planned lab.
 */
public record Certify(LiveLab lab) {
    /**
 * All certificate subjects, nodes first.
 */
    public List<Bearer> bearers() {
        if (!lab.authority().exists()) {
            throw new LabFailure(
                    LabFailure.Kind.CONFIGURATION,
                    "this lab has no certificates: run `labctl up --tls`, or `labctl certs"
                            + " create`");
        }
        return Stream.concat(
                        nodes().flatMap(it -> it.bearers().stream()),
                        lab.authority().clients().stream())
                .toList();
    }

    /**
 * The subjects that match these names.
 */
    public List<Bearer> named(List<String> words) {
        var all = bearers();
        for (var word : words) {
            if (all.stream().noneMatch(it -> it.isMeantBy(word))) {
                throw new LabFailure(
                        LabFailure.Kind.CONFIGURATION,
                        "no certificate is called '%s': see `labctl certs show`".formatted(word));
            }
        }
        return all.stream().filter(it -> words.stream().anyMatch(it::isMeantBy)).toList();
    }

    /**
 * Installs the certificates on all reachable nodes, then fails if any was unreachable.
 */
    public void deliver() throws InterruptedException {
        if (isSecured()) {
            InParallel.forEach(nodes().toList(), NodePapers::deliver);
        }
    }

    /**
 * Inspects the CA certificate, the certificates installed on the nodes, and the clients'.
 */
    public List<Inspection> inspect() {
        var authority = lab.authority();
        var kept = bearers().stream().filter(it -> !isSecured() || it.hosts().isEmpty());
        var all = new ArrayList<>(List.of(Inspection.of(authority, Authority.SELF)));
        nodes().filter(_ -> isSecured()).forEach(it -> all.addAll(it.inspect()));
        kept.forEach(it -> all.add(Inspection.of(authority, it)));
        return all;
    }

    private boolean isSecured() {
        return lab.lab().tls() && lab.folder().isRecorded();
    }

    private Stream<NodePapers> nodes() {
        return lab.lab().nodes().stream().map(lab::papers);
    }
}
