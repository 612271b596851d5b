package turtlelab.classroom.incident.canary;

import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.command.RequestType;
import turtlelab.labctl.lab.CommandLog;

/**
 * A mutating request that a node served between two wall-clock times, in milliseconds.
 *
 * @param verb the etcdctl subcommand that sends such a request
 */
public record ServedChange(long from, long to, String node, String verb) {

    /** Whether this labctl command may have sent it, and is therefore counted in its place. */
    public boolean isExplainedBy(CommandLog.Entry command) {
        if (command.at() > to || command.at() + command.millis() < from) {
            return false;
        }
        var parsed = ParsedCommand.ofRecorded(command.words()).unwrapExec();
        if (parsed.name().equals("v3 " + verb)) {
            return true;
        }
        // After a wipe, the participant replaces the member by hand, and those requests count.
        return !parsed.operands().contains("wipe")
                && RequestType.methodOf(verb).filter(parsed::mayCall).isPresent();
    }
}
