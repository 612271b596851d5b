package turtlelab.labctl.cli.view;

import picocli.CommandLine.Command;

/** {@code labctl view}. */
@Command(name = "view")
public final class ViewCommand {}
