package turtlelab.classroom.command;

import java.util.Optional;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.provider.LabFinder;

/** The place where a participant works: a folder that may have a lab, and an interpreter for the lines typed there. */
public record LabWorkspace(LabFinder finder, CommandInterpreter interpreter) {
    /** The workspace of another session, such as a hosted seat's. */
    public LabWorkspace in(CliSession session) {
        return new LabWorkspace(LabFinder.in(session), interpreter);
    }

    public CliSession session() {
        return finder.session();
    }

    /** The lab's state folder, whether or not the lab exists. */
    public LabFolder folder() {
        return finder.location().folder();
    }

    /** The existing lab, if any. */
    public Optional<LiveLab> find() {
        return finder.find();
    }
}
