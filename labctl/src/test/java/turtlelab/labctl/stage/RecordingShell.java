package turtlelab.labctl.stage;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.Output;
import turtlelab.drivers.exec.Shell;
import turtlelab.join.base.Streams;

/**
 * A fake shell that implements the few commands that labctl runs on a node's machine.
 */
record RecordingShell(RecordingDriver driver) implements Shell {

    @Override
    public Output run(Command command) {
        var words = command.words();
        var last = words.getLast();
        return switch (words.getFirst()) {
            case "test" -> new Output(driver.files.containsKey(last) ? 0 : 1, "", "");
            case "cat" -> new Output(0, driver.files.get(last), "");
            case "tail" -> new Output(0, driver.files.getOrDefault(last, ""), "");
            case "rm" -> remove(words.subList(2, words.size()));
            case "/bin/sh" -> kill(last.split(" "));
            default -> throw new IllegalArgumentException(command.shown());
        };
    }

    private Output remove(List<String> files) {
        driver.acts.add("rm " + String.join(" ", files));
        files.forEach(driver.files::remove);
        return new Output(0, "", "");
    }

    private Output kill(String[] words) {
        driver.signal(words[1].substring(1), Long.parseLong(words[2]));
        return new Output(0, "", "");
    }

    @Override
    public Output stream(Command command, Consumer<String> line) {
        return new Output(follow(command, line), "", "");
    }

    @Override
    public int follow(Command command, Consumer<String> line) {
        run(command).out().lines().forEach(line);
        return 0;
    }

    @Override
    public int attach(Command command, Streams streams) {
        streams.out().println(command.shown() + " " + command.environment().get("LAB_NODE"));
        return 42;
    }

    @Override
    public void write(Path file, String text) {
        driver.acts.add("write " + file);
        driver.files.put(file.toString(), text);
    }
}
