package turtlelab.labctl.cli.room;

import picocli.CommandLine.Command;

/** {@code labctl room}. */
@Command(name = "room")
public final class RoomCommand {}
