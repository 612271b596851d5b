package turtlelab.labctl.cli.auto;

import java.util.LinkedHashMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.common.base.Json;
import turtlelab.common.membership.auto.DecisionLogEntry;
import turtlelab.labctl.auto.AutoClusterClient.Snapshot;
import turtlelab.labctl.auto.HostRow;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.render.TerminalTable;

/** {@code labctl auto status}. */
@Command(
        name = "status",
        header = "List the hosts and their membership states.",
        description = "Exits with 5 if the number of members differs from the desired size.",
        footer = {"%nExamples:", "  labctl auto status", "  labctl auto status --json"})
final class AutoStatusCommand implements Callable<Integer> {
    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final LabOptions lab = new LabOptions();

    @Mixin
    private final AutoOptions options = new AutoOptions();

    @Override
    public Integer call() throws InterruptedException {
        var snapshot = options.cluster(lab).snapshot();
        if (options.json()) {
            run.print(json(snapshot));
        } else {
            table(snapshot);
        }
        return members(snapshot) == snapshot.state().size().wanted() ? ExitCodes.OK : ExitCodes.UNHEALTHY;
    }

    private void table(Snapshot snapshot) {
        var table = new TerminalTable("HOST", "STATE", "MEMBER", "PEER URLS", "ZONE", "FLAPS")
                .withOptional("FLAPS", "ZONE", "PEER URLS");
        for (var host : snapshot.hosts()) {
            table.row(cells(host));
        }
        table.lines(run.session().terminal().width()).forEach(run::print);
        run.printErr("%d of %d members"
                .formatted(members(snapshot), snapshot.state().size().wanted()));
        snapshot.warning().ifPresent(run::printErr);
        snapshot.state().size().error().ifPresent(it -> run.printErr("ignored: " + it));
        snapshot.state().size().hint().ifPresent(it -> run.printErr("hint: " + it));
        snapshot.decision().map(DecisionLogEntry::why).ifPresent(it -> run.printErr("the leader: " + it));
    }

    private static String[] cells(HostRow host) {
        return new String[] {
            host.name(),
            host.state(),
            orDash(host.member()),
            orDash(String.join(",", host.peerUrls())),
            orDash(host.zone()),
            "" + host.flaps()
        };
    }

    private static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }

    private static long members(Snapshot snapshot) {
        return snapshot.hosts().stream()
                .filter(it -> it.state().equals("member"))
                .count();
    }

    private static String json(Snapshot snapshot) {
        var all = new LinkedHashMap<String, Object>();
        all.put("wanted", snapshot.state().size().wanted());
        all.put("members", members(snapshot));
        all.put("paused", snapshot.state().paused().orElse(""));
        all.put("complaint", snapshot.state().size().error().orElse(""));
        all.put("step", snapshot.decision().map(DecisionLogEntry::did).orElse(""));
        all.put("why", snapshot.decision().map(DecisionLogEntry::why).orElse(""));
        all.put("hosts", snapshot.hosts());
        return Json.write(all);
    }
}
