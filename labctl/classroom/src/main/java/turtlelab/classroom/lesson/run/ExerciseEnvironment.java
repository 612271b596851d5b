package turtlelab.classroom.lesson.run;

import java.util.List;
import java.util.Optional;
import turtlelab.common.base.Clock;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;

/** The services that a lesson needs from the labctl that runs it. */
public interface ExerciseEnvironment {
    /** The exit code and output of a command. */
    record CommandResult(int exit, String output) {}

    LabFolder folder();

    ProgramLocator programs();

    Clock time();

    Optional<LiveLab> existingLab();

    /** The lab that the participant's file describes. */
    LabSpec described();

    /** The lab of this folder, if it has machines of its own. */
    Optional<LiveLab> machines();

    /** This lab in the participant's folder. */
    LiveLab live(LabSpec lab);

    /** Runs a labctl command against the participant's lab, capturing its output. */
    CommandResult run(List<String> args, String input);

    /** Shows a progress line to the participant. */
    void showProgress(String line);
}
