package turtlelab.labctl.incident.plot;

import java.util.List;
import java.util.Optional;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.Tree;
import turtlelab.join.text.WholeFile;
import turtlelab.labctl.fault.Kill;
import turtlelab.labctl.fault.Pause;
import turtlelab.labctl.incident.shop.Slip;

/**
 * The {@code amnesia} scenario: a follower restarts with an older copy of its disk.
 */
final class Amnesia implements Plot {
    private static final String FORGETFUL = "member.txt";

    @Override
    public Scene stage(Stage stage) throws InterruptedException {
        var scene = stage.healthy(lab -> lab);
        var lab = scene.lab();
        var node = scene.node();
        stage.await("a member's ID", () -> id(scene).isPresent());
        WholeFile.write(scene.books().resolve(FORGETFUL), id(scene).orElse(""));
        var files = lab.driver().place(node).data().resolve("member");
        var older = files.resolveSibling("older");
        var shell = lab.driver().shell(node);
        new Pause(lab, node).strike();
        shell.expect(Command.of("cp", "-Rp", files.toString(), older.toString()));
        new Pause(lab, node).heal();
        stage.order(lab, node, 10);
        new Kill(lab, node).strike();
        Tree.remove(files);
        shell.expect(Command.of("mv", older.toString(), files.toString()));
        lab.launch(node);
        return scene;
    }

    @Override
    public boolean shows(Scene scene) {
        return !scene.runs(scene.node()) && scene.hasLogged(scene.node(), "entries were lost");
    }

    @Override
    public Optional<String> unrepaired(Scene scene) {
        var forgetful = Slip.read(scene.books().resolve(FORGETFUL));
        return Scene.objection(
                id(scene).isPresent() && id(scene).equals(forgetful),
                "%s runs, but the cause is hidden, not repaired.".formatted(scene.node().name()));
    }

    @Override
    public List<String> solution(Scene scene) {
        return List.of("replace " + scene.node().name());
    }

    private static Optional<String> id(Scene scene) {
        return scene.status(scene.node()).map(it -> Long.toHexString(it.memberId()));
    }
}
