package turtlelab.labctl.cli.incident;

import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import turtlelab.classroom.incident.Account;
import turtlelab.classroom.incident.Incident;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.incident.Dossier;
import turtlelab.labctl.incident.Staging;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Signal;
import turtlelab.labctl.render.Progress;

/**
 * A test run of one incident in a lab that does not exist yet; it cleans up afterwards.
 */
record Proof(LiveLab lab, AtTheLab verbs) {
    private static final List<String> FINISH = List.of("incident", "finish");

    /**
 * The first failed expectation, if any.
 */
    Optional<String> flawOf(Incident incident) throws InterruptedException {
        try {
            new Staging(lab, verbs::type, new SecureRandom())
                    .start(incident, false, Progress.silent());
            return play(incident);
        } catch (LabFailure e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } finally {
            clear();
        }
    }

    private Optional<String> play(Incident incident) {
        if (verbs.type(FINISH) != ExitCodes.CHECK_FAILED) {
            return Optional.of("`finish` does not refuse before the repair");
        }
        if (verbs.type(List.of("incident", "solve")) != ExitCodes.OK) {
            return Optional.of("the solution does not repair it");
        }
        if (verbs.type(FINISH) != ExitCodes.OK) {
            return Optional.of("`finish` refuses after the repair");
        }
        int steps = new Dossier(lab.folder()).last().map(Account::changes).orElse(0);
        return steps < 1 || steps > incident.par().steps()
                ? Optional.of(
                        "the solution takes %d steps; par is %s".formatted(steps, incident.par()))
                : Optional.empty();
    }

    /**
 * Kills all nodes, including added ones, and removes the lab.
 */
    private void clear() throws InterruptedException {
        boolean interrupted = Thread.interrupted();
        new Dossier(lab.folder()).discard();
        var raised = lab.folder().raised().map(lab::meant);
        raised.ifPresent(it -> it.lab().nodes().forEach(node -> it.signal(node, Signal.KILL)));
        var _ = verbs.run(List.of("down")); // on failure the temporary lab cleans up
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
