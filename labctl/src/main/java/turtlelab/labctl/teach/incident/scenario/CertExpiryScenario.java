package turtlelab.labctl.teach.incident.scenario;

import java.util.List;
import java.util.Optional;
import turtlelab.labctl.cert.CertDefect;
import turtlelab.labctl.fault.action.KillFault;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.action.LabCertificates;
import turtlelab.labctl.teach.canary.ShopStore;

/** The {@code midnight} scenario: all peer certificates expire, and then a follower restarts. */
final class CertExpiryScenario implements IncidentScenario {
    @Override
    public IncidentContext setUp(ScenarioSetup scenarioSetup) throws InterruptedException {
        var context = scenarioSetup.healthy(lab -> lab.withTls(true));
        var lab = context.lab();
        var certificates = new LabCertificates(lab);
        certificates
                .named(lab.lab().nodes().stream().map(it -> it.name() + "-peer").toList())
                .forEach(it -> lab.authority().invalidate(it, CertDefect.EXPIRED));
        certificates.deliver();
        new KillFault(lab, context.node()).inject();
        lab.launch(context.node());
        return context;
    }

    @Override
    public boolean hasSymptoms(IncidentContext context) {
        // etcd serves no client until it has found a quorum.
        boolean isEtcd = context.lab().lab().engine() == Engine.ETCD;
        return context.runs(context.node())
                && context.status(context.node()).map(it -> !it.knowsALeader()).orElse(isEtcd)
                && context.hasLogged(context.node(), isEtcd ? "bad certificate" : "expired")
                && context.store(context.other()).put(ShopStore.PRICE, "12");
    }

    @Override
    public Optional<String> unrepaired(IncidentContext context) {
        return IncidentContext.problemIf(
                context.lab().lab().tls()
                        && new LabCertificates(context.lab())
                                .inspect().stream().anyMatch(it -> !it.defect().isEmpty()),
                "Writes are acknowledged, but not every turtle would come back from a restart.");
    }

    @Override
    public List<String> solution(IncidentContext context) {
        return List.of("certs renew");
    }
}
