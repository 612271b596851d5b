package turtlelab.labctl.lesson;

import java.util.List;
import java.util.Optional;
import turtlelab.join.base.Clock;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Programs;

/** What a lesson needs of the labctl that it runs in. */
public interface Workbench {
    /** How a command has ended, and what it has printed. */
    record Ran(int exit, String said) {}

    LabFolder folder();

    Programs programs();

    Clock time();

    Optional<LiveLab> raised();

    /** The lab that the learner's file describes; asked only while none is raised. */
    Lab described();

    /** This lab in the learner's folder. */
    LiveLab live(Lab lab);

    /** Runs a command of labctl at the learner's lab; nobody sees what it prints. */
    Ran run(List<String> words, String input);

    /** Tells the learner what takes time. */
    void tell(String line);
}
