package turtlelab.labctl.teach.incident.scenario;

import java.util.List;
import java.util.Optional;
import turtlelab.common.text.AtomicFile;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.machine.UnitStartException;
import turtlelab.labctl.fault.action.KillFault;
import turtlelab.labctl.fault.action.PauseFault;
import turtlelab.labctl.teach.canary.SharedFile;

/** The {@code amnesia} scenario: a follower restarts with an older copy of its disk. */
final class StaleDiskScenario implements IncidentScenario {
    private static final String MEMBER_ID_FILE = "member.txt";

    @Override
    public IncidentContext setUp(ScenarioSetup scenarioSetup) throws InterruptedException {
        var context = scenarioSetup.healthy(lab -> lab);
        var lab = context.lab();
        var node = context.node();
        scenarioSetup.await("a member's ID", () -> id(context).isPresent());
        AtomicFile.write(context.shopDir().resolve(MEMBER_ID_FILE), id(context).orElse(""));
        var files = lab.driver().location(node).data().resolve("member");
        var older = files.resolveSibling("older");
        var shell = lab.driver().shell(node);
        new PauseFault(lab, node).inject();
        shell.expect(ShellCommand.of("cp", "-Rp", files.toString(), older.toString()));
        new PauseFault(lab, node).heal();
        scenarioSetup.placeOrders(lab, node, 10);
        new KillFault(lab, node).inject();
        shell.expect(ShellCommand.of("rm", "-r", files.toString()));
        shell.expect(ShellCommand.of("mv", older.toString(), files.toString()));
        try {
            lab.launch(node);
        } catch (UnitStartException e) { // systemd may already report the exit
            if (!hasSymptoms(context)) {
                throw e;
            }
        }
        return context;
    }

    @Override
    public boolean hasSymptoms(IncidentContext context) {
        return !context.runs(context.node())
                && context.hasLogged(context.node(), "is out of range [lastIndex(");
    }

    @Override
    public Optional<String> unrepaired(IncidentContext context) {
        var originalId = SharedFile.read(context.shopDir().resolve(MEMBER_ID_FILE));
        return IncidentContext.problemIf(
                id(context).isPresent() && id(context).equals(originalId),
                "%s runs, but the cause is hidden, not repaired.".formatted(context.node().name()));
    }

    @Override
    public List<String> solution(IncidentContext context) {
        return List.of("replace " + context.node().name());
    }

    private static Optional<String> id(IncidentContext context) {
        return context.status(context.node()).map(it -> Long.toHexString(it.memberId()));
    }
}
