package turtlelab.classroom.incident.run;

import java.util.List;
import java.util.Optional;
import turtlelab.classroom.incident.AttemptRecord;
import turtlelab.classroom.incident.Incident;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ExitCodes;

/** A test run of one incident in a lab that does not exist yet; it cleans up afterwards. */
public record IncidentTester(LiveLab lab, IncidentLauncher launcher, StringBuilder transcript) {
    private static final List<String> FINISH = List.of("incident", "finish");

    /** The first failed expectation, if any. */
    public Optional<String> firstFailure(RawLesson files) throws InterruptedException {
        try {
            launcher.start(files.localized(""), false);
            return solveAndFinish(files.parseIncident().incident());
        } catch (LabException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } finally {
            cleanUp();
        }
    }

    private Optional<String> solveAndFinish(Incident incident) {
        if (run(FINISH) != ExitCodes.CHECK_FAILED) {
            return Optional.of("`finish` does not refuse before the repair");
        }
        if (run(List.of("incident", "solve")) != ExitCodes.OK) {
            return Optional.of("the solution does not repair it");
        }
        if (run(FINISH) != ExitCodes.OK) {
            return Optional.of("`finish` refuses after the repair");
        }
        int steps = new IncidentStore(lab.folder())
                .last()
                .map(AttemptRecord::changes)
                .orElse(0);
        return steps < 1 || steps > incident.par().steps()
                ? Optional.of("the solution takes %d steps; par is %s".formatted(steps, incident.par()))
                : Optional.empty();
    }

    private int run(List<String> args) {
        var result = launcher.host().run(args, "");
        transcript.append("$ labctl %s%n%s".formatted(String.join(" ", args), result.output()));
        return result.exit();
    }

    /** Kills all nodes, including added ones, and removes the lab. */
    private void cleanUp() throws InterruptedException {
        boolean interrupted = Thread.interrupted();
        new IncidentStore(lab.folder()).discard();
        var existing = lab.folder().recorded().map(lab::withSpec);
        if (existing.isPresent()) {
            for (var node : existing.get().spec().nodes()) {
                LabProvider.of(existing.get()).node(node).kill();
            }
        }
        var _ = launcher.host().run(List.of("down"), ""); // on failure the temporary lab cleans up
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
