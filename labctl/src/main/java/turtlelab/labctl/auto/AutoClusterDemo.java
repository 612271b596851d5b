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
import turtlelab.common.base.Clock;
import turtlelab.common.base.DebugLog;
import turtlelab.common.client.ClientCredentials;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellOutput;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.lab.preflight.LabPreflight;
import turtlelab.labctl.lab.preflight.PortCheck;
import turtlelab.labctl.lab.preflight.ResourceCheck;

/**
 * A demo of automatic clustering, in one terminal. Its hosts are local child processes, and exit
 * with it.
 */
public final class AutoClusterDemo implements AutoCloseable {
    private static final int FIRST_PORT = 2379;
    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);
    private static final int STOP_TIMEOUT_SECONDS = 16;

    /** The default heap of turtled. */
    private static final String HEAP = "256m";

    /** The default listen address of the first host. */
    private static final String DEFAULT_ADDRESS = "127.0.0.1";

    private final String address;
    private final Path program;
    private final Path folder;
    private final Clock time;
    private final Consumer<String> output;
    private final List<Process> processes = new ArrayList<>();

    /**
     * Creates the demo without starting it.
     *
     * @param folder the parent of each host's data directory and log
     */
    public AutoClusterDemo(String address, Path program, Path folder, Clock time, Consumer<String> output) {
        this.address = address;
        this.program = program;
        this.folder = folder;
        this.time = time;
        this.output = output;
    }

    /** Starts the hosts, and waits until {@code size} of them are members. */
    public void begin(int hosts, int size) throws IOException, InterruptedException {
        prepare(program, output);
        for (int number = 1; number <= hosts; number++) {
            start(number, size);
        }
        await(size, hosts);
    }

    /**
     * Fails unless this machine has the ports, memory and disk space for the hosts.
     *
     * @param folder where their directory will be created
     */
    public static void preflight(String address, int hosts, Path folder, Clock time) {
        var resources = new ResourceCheck(Engine.TURTLED, HEAP, folder);
        LabPreflight.requireNoProblems(Stream.concat(
                        IntStream.rangeClosed(1, hosts).boxed().flatMap(it -> checkPorts(address, it, time)),
                        Stream.of(resources.memory(hosts, hosts), resources.disk(hosts)))
                .toList());
    }

    private static Stream<Diagnostic> checkPorts(String address, int number, Clock time) {
        return Stream.of(port(number), port(number) + 1)
                .map(port -> new PortCheck("h" + number, address, port, time)
                        .check("try again later, or use a seat (--seat N)"));
    }

    /** Builds turtled once if it runs from source; otherwise each host would build it. */
    public static void prepare(Path program, Consumer<String> output) throws InterruptedException {
        var building = ProgramLocator.buildCommand(program);
        if (building.isEmpty()) {
            return;
        }
        int exit = new LocalShell(BUILD_TIMEOUT).follow(building.get(), output);
        if (exit != 0) {
            throw new CommandFailedException(building.get(), new ShellOutput(exit, "", ""));
        }
    }

    /** Sets a new cluster size and waits for it. */
    public void resize(int size, int hosts) throws InterruptedException {
        output.accept("$ labctl auto size " + size);
        cluster().size(size);
        await(size, hosts);
    }

    /** A client that uses all started hosts. */
    public AutoClusterClient cluster() {
        var urls = new ArrayList<String>();
        for (int number = 1; number <= processes.size(); number++) {
            urls.add(clientUrl(number));
        }
        return new AutoClusterClient(urls, ClientCredentials.NONE);
    }

    private List<String> flags(int number, int size) {
        var flags = new ArrayList<>(List.of("--hostname", "h" + number));
        if (number == 1) {
            flags.addAll(List.of("--ideal-cluster-size", "" + size));
        } else {
            flags.addAll(List.of("--seeds", clientUrl(1)));
        }
        if (number > 1 || !address.equals(DEFAULT_ADDRESS)) {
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
        output.accept("$ turtled " + String.join(" ", flags));
        var command = new ArrayList<>(List.of(program.toString()));
        command.addAll(flags);
        command.addAll(List.of("--data-dir", folder.resolve("h" + number).toString()));
        command.addAll(List.of("--auto-settle", "2s"));
        Files.createDirectories(folder);
        DebugLog.traceCommand(command);
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.redirectOutput(log(number).toFile());
        builder.environment().keySet().removeIf(name -> name.matches("(ETCD|MGMT)_.*"));
        processes.add(builder.start());
    }

    private Path log(int number) {
        return folder.resolve("h" + number + ".log");
    }

    private void await(int size, int hosts) throws InterruptedException {
        var deadline = time.nanos() + TIMEOUT.toNanos();
        var last = "no host responds";
        while (time.nanos() - deadline < 0) {
            checkProcesses();
            try {
                var rows = cluster().snapshot().hosts();
                var members =
                        rows.stream().filter(it -> it.state().equals("member")).count();
                if (members == size && rows.size() == hosts) {
                    rows.forEach(it -> output.accept("  %s: %s".formatted(it.name(), it.state())));
                    return;
                }
                last = "%d of %d are members".formatted(members, size);
            } catch (LabException e) {
                last = String.valueOf(e.getMessage());
            }
            time.pause(POLL_INTERVAL);
        }
        throw LabException.unhealthy("%s after %d s; logs are in %s".formatted(last, TIMEOUT.toSeconds(), folder));
    }

    private void checkProcesses() {
        for (int number = 1; number <= processes.size(); number++) {
            if (!processes.get(number - 1).isAlive()) {
                throw LabException.unavailable(
                        "h%d has exited: %s; logs are in %s".formatted(number, lastLine(log(number)), folder));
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

    /** Stops the hosts in reverse order; no process is left behind. */
    @Override
    public void close() throws InterruptedException {
        for (var process : processes.reversed()) {
            process.destroy();
        }
        for (var process : processes) {
            if (!process.waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        }
    }
}
