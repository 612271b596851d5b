package turtlelab.labctl.incident.plot;

import java.util.List;
import java.util.Optional;
import turtlelab.labctl.cert.Flaw;
import turtlelab.labctl.fault.Kill;
import turtlelab.labctl.incident.shop.Store;
import turtlelab.labctl.lab.action.Certify;

/**
 * The {@code midnight} scenario: all peer certificates expire, and then a follower restarts.
 */
final class Midnight implements Plot {
    @Override
    public Scene stage(Stage stage) throws InterruptedException {
        var scene = stage.healthy(lab -> lab.withTls(true));
        var lab = scene.lab();
        var certify = new Certify(lab);
        certify.named(lab.lab().nodes().stream().map(it -> it.name() + "-peer").toList())
                .forEach(it -> lab.authority().spoil(it, Flaw.EXPIRED));
        certify.deliver();
        new Kill(lab, scene.node()).strike();
        lab.launch(scene.node());
        return scene;
    }

    @Override
    public boolean shows(Scene scene) {
        return scene.status(scene.node()).filter(it -> !it.knowsALeader()).isPresent()
                && scene.hasLogged(scene.node(), "expired")
                && scene.store(scene.other()).put(Store.PRICE, "12");
    }

    @Override
    public Optional<String> unrepaired(Scene scene) {
        return Scene.objection(
                scene.lab().lab().tls()
                        && new Certify(scene.lab())
                                .inspect().stream().anyMatch(it -> !it.flaw().isEmpty()),
                "Writes are acknowledged, but not every turtle would come back from a restart.");
    }

    @Override
    public List<String> solution(Scene scene) {
        return List.of("certs renew");
    }
}
