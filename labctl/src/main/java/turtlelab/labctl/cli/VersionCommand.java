package turtlelab.labctl.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.lab.LabctlVersion;

/** {@code labctl version}. */
@Command(
        name = VersionCommand.NAME,
        header = "Print labctl's version; so does `labctl --version`.",
        footer = {"%nExample:", "  labctl version"})
final class VersionCommand implements Runnable {

    static final String NAME = "version";

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Override
    public void run() {
        run.print("labctl " + LabctlVersion.get());
    }
}
