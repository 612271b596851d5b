package turtlelab.labctl.cli.time;

import picocli.CommandLine.Command;

/** {@code labctl time}. */
@Command(name = "time")
public final class TimeCommand {}
