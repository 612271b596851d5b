package turtlelab.labctl.cli.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.provider.CliSession;

/** The notices on stderr for a command that acts on something else than a lab in the current folder. */
public record TargetNotice(CliSession session) {

    /**
     * Says that a client command goes to a default address, since there is no lab. Inside a node's machine that address
     * is the node's, and nothing is said.
     *
     * @param changes whether the command may change the server, which needs consent at a terminal
     * @throws LabException if the user does not consent
     */
    public void announceDefault(LabFolder missing, String address, boolean changes) {
        if (session.isInsideMachine()) {
            return;
        }
        session.streams()
                .err()
                .printf(
                        "labctl: no lab exists in %s, so this command goes to %s%n",
                        missing.path().getParent(), address);
        var confirmation = new Confirmation(session);
        if (changes && confirmation.isPossible() && !confirmation.ask("It changes whatever server answers there.")) {
            throw LabException.refused("nothing was sent: run `labctl up`, go to the folder of your lab,"
                    + " or name the server with --endpoints");
        }
    }

    /** Names the folder of a lab that is about to be changed, unless that is the current folder. */
    public void announceFolder(LabFolder lab) {
        var folder = lab.path().resolveSibling("");
        // A temporary lab is always elsewhere, and its creator has set the variable.
        boolean isTemporary = session.environment().containsKey("LAB_DIR")
                && lab.creationTime().isPresent();
        if (!isTemporary && !isCurrent(folder)) {
            session.streams().err().println("Using the lab in " + folder + ".");
        }
    }

    private boolean isCurrent(Path folder) {
        try {
            return Files.isSameFile(folder, session.folder());
        } catch (IOException _) { // one of them does not exist
            return false;
        }
    }
}
