package turtlelab.labctl.stage;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;
import turtlelab.drivers.exec.Shell;
import turtlelab.join.base.StdStreams;

/**
 * A fake shell that implements the few commands that labctl runs on a node's machine.
 */
record RecordingShell(RecordingDriver driver) implements Shell {

    @Override
    public ShellOutput run(ShellCommand command) {
        var args = command.args();
        var last = args.getLast();
        return switch (args.getFirst()) {
            case "test" -> new ShellOutput(driver.files.containsKey(last) ? 0 : 1, "", "");
            case "cat" -> new ShellOutput(0, driver.files.get(last), "");
            case "tail" -> new ShellOutput(0, driver.files.getOrDefault(last, ""), "");
            case "rm" -> remove(args.subList(2, args.size()));
            case "/bin/sh" -> kill(last.split(" "));
            default -> throw new IllegalArgumentException(command.commandLine());
        };
    }

    private ShellOutput remove(List<String> files) {
        driver.acts.add("rm " + String.join(" ", files));
        files.forEach(driver.files::remove);
        return new ShellOutput(0, "", "");
    }

    private ShellOutput kill(String[] args) {
        driver.signal(args[1].substring(1), Long.parseLong(args[2]));
        return new ShellOutput(0, "", "");
    }

    @Override
    public ShellOutput stream(ShellCommand command, Consumer<String> line) {
        return new ShellOutput(follow(command, line), "", "");
    }

    @Override
    public int follow(ShellCommand command, Consumer<String> line) {
        run(command).out().lines().forEach(line);
        return 0;
    }

    @Override
    public int attach(ShellCommand command, StdStreams streams) {
        streams.out().println(command.commandLine() + " " + command.environment().get("LAB_NODE"));
        return 42;
    }

    @Override
    public void write(Path file, String text) {
        driver.acts.add("write " + file);
        driver.files.put(file.toString(), text);
    }
}
