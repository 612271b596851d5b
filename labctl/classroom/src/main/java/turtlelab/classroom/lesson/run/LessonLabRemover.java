package turtlelab.classroom.lesson.run;

import java.util.List;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;

/** A remover of the lab that a lesson replaces or leaves. It keeps machines, and processes where it can. */
record LessonLabRemover(ExerciseEnvironment host, ProgressStore store) {
    /**
     * Makes room for the lab of a step.
     *
     * @param keepsProcesses whether a new lab follows that can use the nodes' processes
     */
    void remove(boolean keepsProcesses) throws InterruptedException {
        if (store.target().onMachines()) {
            resetMachines(host.machines().orElseThrow());
        } else if (!keepsProcesses || !resetInPlace()) {
            takeDown();
        }
        new LessonServices(host.folder()).stop();
    }

    private boolean resetInPlace() throws InterruptedException {
        var lab = host.existingLab();
        // An open incident has a canary, and outlives its lab.
        return lab.isPresent()
                && !new IncidentStore(host.folder()).isOpen()
                && LabProvider.of(lab.get()).resetInPlace();
    }

    void resetMachines(LiveLab lab) throws InterruptedException {
        showProgress("Deleting the keys on the machines …");
        LabProvider.of(lab).resetMachines();
    }

    /** Deletes the lab, after giving up an incident that the lesson has started in it. */
    void takeDown() {
        if (StepChecker.ownsLab(host.folder())
                && new IncidentStore(host.folder()).commands().isEnabled()) {
            var _ = host.run(List.of("incident", "finish", "--give-up"), "");
        }
        if (host.folder().isRecorded()) {
            showProgress("Deleting the current lab with its keys …");
        }
        var result = host.run(List.of("down"), "");
        if (result.exit() != 0) {
            throw LabException.unavailable(
                    "cannot remove the existing lab: " + result.output().strip());
        }
    }

    private void showProgress(String line) {
        host.showProgress(line);
        store.setup().showProgress(line);
    }
}
