package turtlelab.labctl.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cert.CertStatus;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.cert.LabCa;
import turtlelab.labctl.cert.NodeCertificates;

/** The operations on all certificates of an existing or planned lab. */
public record LabCertificates(LiveLab lab) {
    /** All certificate subjects, nodes first. */
    public List<CertSubject> subjects() {
        if (!lab.authority().exists()) {
            throw LabException.invalid("this lab has no certificates: run `labctl up --tls`, or `labctl certs create`");
        }
        return Stream.concat(nodes().flatMap(it -> it.subjects().stream()), lab.authority().clients().stream())
                .toList();
    }

    /** The subjects that match these names. */
    public List<CertSubject> named(List<String> names) {
        var all = subjects();
        for (var name : names) {
            if (all.stream().noneMatch(it -> it.matches(name))) {
                throw LabException.invalid("no certificate is called '%s': see `labctl certs show`".formatted(name));
            }
        }
        return all.stream().filter(it -> names.stream().anyMatch(it::matches)).toList();
    }

    /** Installs the certificates on all reachable nodes, then fails if any was unreachable. */
    public void deliver() throws InterruptedException {
        if (isSecured()) {
            InParallel.forEach(nodes().toList(), NodeCertificates::upload);
        }
    }

    /** Inspects the CA certificate, the certificates installed on the nodes, and the clients'. */
    public List<CertStatus> inspect() {
        var labCa = lab.authority();
        var local = subjects().stream().filter(it -> !isSecured() || it.hosts().isEmpty());
        var all = new ArrayList<>(List.of(CertStatus.of(labCa, LabCa.SELF)));
        if (isSecured()) {
            nodes().forEach(it -> all.addAll(it.inspect()));
        }
        local.forEach(it -> all.add(CertStatus.of(labCa, it)));
        return all;
    }

    private boolean isSecured() {
        return lab.spec().tls() && lab.folder().isRecorded();
    }

    private Stream<NodeCertificates> nodes() {
        return lab.spec().nodes().stream().map(lab::certificates);
    }
}
