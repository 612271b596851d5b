package turtlelab.labctl.lesson;

import java.util.List;
import java.util.Optional;
import turtlelab.join.base.Clock;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Programs;

/**
 * The services that a lesson needs from the labctl that runs it.
 */
public interface Workbench {
    /**
 * The exit code and output of a command.
 */
    record Ran(int exit, String said) {}

    LabFolder folder();

    Programs programs();

    Clock time();

    Optional<LiveLab> raised();

    /**
 * The lab that the learner's file describes; called only while no lab exists.
 */
    Lab described();

    /** This lab in the learner's folder. */
    LiveLab live(Lab lab);

    /**
 * Runs a labctl command against the learner's lab, capturing its output.
 */
    Ran run(List<String> words, String input);

    /**
 * Shows a progress line to the learner.
 */
    void tell(String line);
}
