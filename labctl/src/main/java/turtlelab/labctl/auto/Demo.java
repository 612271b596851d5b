package turtlelab.labctl.auto;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import turtlelab.drivers.exec.CommandFailed;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.Output;
import turtlelab.join.base.Clock;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.Programs;
import turtlelab.labctl.lab.room.Door;
import turtlelab.labctl.lab.room.Finding;
import turtlelab.labctl.lab.room.Room;
import turtlelab.labctl.lab.room.Supplies;

/**
 * A demo of the blog post about automatic clustering, in one terminal. Its hosts are local child processes on the post's ports, and exit with it.
 */
public final class Demo implements AutoCloseable {
    private static final int FIRST_PORT = 2379;
    private static final Duration BUILD_LIMIT = Duration.ofMinutes(10);
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofMillis(300);
    private static final int LEAVING_SECONDS = 16;

    /**
 * The default heap of turtled.
 */
    private static final String HEAP = "256m";

    /**
 * The default listen address of the first host.
 */
    private static final String USUAL_ADDRESS = "127.0.0.1";

    private final String address;
    private final Path program;
    private final Path folder;
    private final Clock time;
    private final Consumer<String> tell;
    private final List<Process> processes = new ArrayList<>();

    /**
 * Creates the demo without starting it.
 * @param folder the parent of each host's data directory and log
 */
    public Demo(String address, Path program, Path folder, Clock time, Consumer<String> tell) {
        this.address = address;
        this.program = program;
        this.folder = folder;
        this.time = time;
        this.tell = tell;
    }

    /**
 * Starts the hosts, and waits until {@code size} of them are members.
 */
    public void begin(int hosts, int size) throws IOException, InterruptedException {
        prepare(program, tell);
        for (int number = 1; number <= hosts; number++) {
            start(number, size);
        }
        await(size, hosts);
    }

    /**
 * Fails unless this machine has the ports, memory and disk space for the hosts.
 * @param folder where their directory will be created
 */
    public static void checkRoom(String address, int hosts, Path folder) {
        var supplies = new Supplies(Engine.TURTLED, HEAP, folder);
        Room.refuse(
                Stream.concat(
                                IntStream.rangeClosed(1, hosts)
                                        .boxed()
                                        .flatMap(it -> doors(address, it)),
                                Stream.of(supplies.memory(hosts, hosts), supplies.disk(hosts)))
                        .toList());
    }

    private static Stream<Finding> doors(String address, int number) {
        return Stream.of(port(number), port(number) + 1)
                .map(
                        port ->
                                new Door("h" + number, address, port)
                                        .look("try again later, or use a seat (--seat N)"));
    }

    /**
 * Builds turtled once if it runs from source; otherwise each host would build it.
 */
    public static void prepare(Path program, Consumer<String> tell) throws InterruptedException {
        var building = Programs.building(program);
        if (building.isEmpty()) {
            return;
        }
        int exit = new LocalShell(BUILD_LIMIT).follow(building.get(), tell);
        if (exit != 0) {
            throw new CommandFailed(building.get(), new Output(exit, "", ""));
        }
    }

    /**
 * Sets a new cluster size and waits for it.
 */
    public void resize(int size, int hosts) throws InterruptedException {
        tell.accept("$ labctl auto size " + size);
        cluster().size(size);
        await(size, hosts);
    }

    /**
 * A client that uses all started hosts.
 */
    public AutoCluster cluster() {
        var urls = new ArrayList<String>();
        for (int number = 1; number <= processes.size(); number++) {
            urls.add(clientUrl(number));
        }
        return new AutoCluster(urls);
    }

    private List<String> flags(int number, int size) {
        var flags = new ArrayList<>(List.of("--hostname", "h" + number));
        if (number == 1) {
            flags.addAll(List.of("--ideal-cluster-size", "" + size));
        } else {
            flags.addAll(List.of("--seeds", clientUrl(1)));
        }
        if (number > 1 || !address.equals(USUAL_ADDRESS)) {
            flags.addAll(List.of("--client-urls", clientUrl(number)));
            flags.addAll(List.of("--server-urls", "http://" + address + ":" + (port(number) + 1)));
        }
        return flags;
    }

    private static int port(int number) {
        return FIRST_PORT + 2 * (number - 1);
    }

    private String clientUrl(int number) {
        return "http://" + address + ":" + port(number);
    }

    private void start(int number, int size) throws IOException {
        var flags = flags(number, size);
        tell.accept("$ turtled " + String.join(" ", flags));
        var command = new ArrayList<>(List.of(program.toString()));
        command.addAll(flags);
        command.addAll(List.of("--data-dir", folder.resolve("h" + number).toString()));
        command.addAll(List.of("--auto-settle", "2s"));
        Files.createDirectories(folder);
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.redirectOutput(log(number).toFile());
        builder.environment().keySet().removeIf(name -> name.matches("(ETCD|MGMT)_.*"));
        processes.add(builder.start());
    }

    private Path log(int number) {
        return folder.resolve("h" + number + ".log");
    }

    private void await(int size, int hosts) throws InterruptedException {
        var deadline = time.nanos() + LIMIT.toNanos();
        var last = "no host responds";
        while (time.nanos() - deadline < 0) {
            checkProcesses();
            try {
                var rows = cluster().look().hosts();
                var members = rows.stream().filter(it -> it.state().equals("member")).count();
                if (members == size && rows.size() == hosts) {
                    rows.forEach(it -> tell.accept("  %s: %s".formatted(it.name(), it.state())));
                    return;
                }
                last = "%d of %d are members".formatted(members, size);
            } catch (LabFailure e) {
                last = String.valueOf(e.getMessage());
            }
            time.pause(PAUSE);
        }
        throw new LabFailure(
                LabFailure.Kind.UNHEALTHY,
                "%s after %d s; logs are in %s".formatted(last, LIMIT.toSeconds(), folder));
    }

    private void checkProcesses() {
        for (int number = 1; number <= processes.size(); number++) {
            if (!processes.get(number - 1).isAlive()) {
                throw new LabFailure(
                        LabFailure.Kind.UNAVAILABLE,
                        "h%d has exited: %s; logs are in %s"
                                .formatted(number, lastLine(log(number)), folder));
            }
        }
    }

    private static String lastLine(Path log) {
        try {
            return Files.readAllLines(log).stream().reduce("", (_, line) -> line);
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /**
 * Stops the hosts in reverse order; no process is left behind.
 */
    @Override
    public void close() throws InterruptedException {
        for (var process : processes.reversed()) {
            process.destroy();
        }
        for (var process : processes) {
            if (!process.waitFor(LEAVING_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        }
    }
}
