package turtlelab.labctl.cli.incident;

import picocli.CommandLine.Command;

/** {@code labctl incident}. */
@Command(name = "incident")
public final class IncidentCommand {}
