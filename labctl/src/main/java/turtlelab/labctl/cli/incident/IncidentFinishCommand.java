package turtlelab.labctl.cli.incident;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.classroom.incident.Account;
import turtlelab.classroom.incident.Report;
import turtlelab.join.base.Json;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.LabOptions;

/** {@code labctl incident finish}. */
@Command(
        name = "finish",
        header = "End the incident if it is repaired, and get the report.",
        description =
                "It is repaired when all members serve, the cause is gone and no acknowledged write is missing. Otherwise this exits with 7, and the clock keeps running. Trying costs no points.",
        footer = {"%nExamples:", "  labctl incident finish", "  labctl incident finish --give-up"})
final class IncidentFinishCommand implements Callable<Integer> {
    @Mixin private final LabOptions options = new LabOptions();

    @Option(names = "--give-up", description = "End it as it is, and reveal the cause.")
    private boolean giveUp;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        var pager = new Pager(options, json);
        var duty = pager.duty();
        if (giveUp) {
            var account = duty.giveUp();
            pager.debrief(account);
            return account.state() == Account.State.REPAIRED && account.lost() == 0
                    ? ExitCodes.OK
                    : ExitCodes.CHECK_FAILED;
        }
        var unmet = duty.finish();
        if (unmet.isEmpty()) {
            pager.dossier().last().ifPresent(pager::debrief);
            return ExitCodes.OK;
        }
        pager.print(
                json
                        ? Json.pretty(new Report(duty.account()).json().put("unmet", unmet.get()))
                        : unmet.get());
        return ExitCodes.CHECK_FAILED;
    }
}
