package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;

/** {@code labctl lesson}. */
@Command(name = "lesson")
public final class LessonCommand {}
