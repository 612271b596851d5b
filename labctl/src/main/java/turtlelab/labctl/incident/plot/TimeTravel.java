package turtlelab.labctl.incident.plot;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.Book;
import turtlelab.labctl.fault.Faults;
import turtlelab.labctl.fault.kind.Wish;
import turtlelab.labctl.incident.shop.Store;
import turtlelab.labctl.render.Progress;

/**
 * The {@code time-travel} scenario: a follower's wall clock is ahead, and a session is written through it.
 */
final class TimeTravel implements Plot {
    private static final Duration TTL = Duration.ofSeconds(60);

    /**
 * Far less than the injected offset, and more than a slow response takes.
 */
    private static final Duration TOLERANCE = Duration.ofSeconds(30);

    private static final List<String> CUSTOMERS = List.of("4f1c", "9b27", "e06a");

    @Override
    public Scene stage(Stage stage) throws InterruptedException {
        var scene = stage.healthy(lab -> lab);
        var lab = scene.lab();
        new Faults(lab, Progress.silent())
                .hide(Wish.parse("clock-offset %s +10m".formatted(scene.node().name())));
        for (int i = 0; i < CUSTOMERS.size(); i++) {
            var url = lab.endpoint(lab.lab().nodes().get(i));
            stage.run(session(url, Store.SESSIONS + "/" + CUSTOMERS.get(i)).split(" ", -1));
        }
        return scene;
    }

    private static String session(String url, String key) {
        return "ctl --endpoints %s set %s left --ttl %s".formatted(url, key, TTL.toSeconds());
    }

    @Override
    public boolean shows(Scene scene) {
        return overlong(scene).size() == 1;
    }

    @Override
    public Optional<String> unrepaired(Scene scene) {
        return Scene.objection(
                        scene.lab().lab().nodes().stream().anyMatch(it -> isOff(scene, it)),
                        "Writes are acknowledged, but new sessions can still go wrong.")
                .or(
                        () ->
                                Scene.objection(
                                        !overlong(scene).isEmpty(),
                                        "New sessions are right, but an old one lasts too long."));
    }

    @Override
    public List<String> solution(Scene scene) {
        var url = scene.lab().endpoint(scene.other());
        return Stream.concat(
                        Stream.of("fault heal clock-offset " + scene.node().name()),
                        overlong(scene).stream().map(it -> session(url, it)))
                .toList();
    }

    private static boolean isOff(Scene scene, NodeSpec node) {
        var hardship = new Book(scene.lab().lodge()).climate().hardship(node.name());
        return Math.abs(hardship.offsetMillis()) > TOLERANCE.toMillis();
    }

    private static List<String> overlong(Scene scene) {
        return scene.lab().client(scene.other()).v2(Store.SESSIONS).found().stream()
                .flatMap(it -> it.path("node").path("nodes").valueStream())
                .filter(
                        it ->
                                it.path("ttl").asLong(Long.MAX_VALUE)
                                        > TTL.plus(TOLERANCE).toSeconds())
                .map(it -> it.path("key").asText())
                .toList();
    }
}
