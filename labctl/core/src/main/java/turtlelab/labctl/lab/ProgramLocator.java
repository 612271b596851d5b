package turtlelab.labctl.lab;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import turtlelab.common.host.HostSystem;
import turtlelab.common.host.ProgramSearch;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.drivers.api.NodeLocation;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.labctl.tools.Platform;
import turtlelab.labctl.tools.Tool;
import turtlelab.labctl.tools.ToolCache;
import turtlelab.labctl.tools.ToolVersion;

/** A locator of the daemons on this machine, which also builds their start commands. */
public final class ProgramLocator {

    /** The path of turtled in a checkout, which also identifies a checkout. */
    private static final Path TURTLED = Path.of("node", "bin", "turtled");

    private static final List<String> INSTALLED_JARS =
            List.of("labctl/lib/labctl.jar", "turtlelab-test/lib/turtlelab-test.jar");

    private final Optional<Path> home;
    private final List<Path> path;
    private final Optional<ToolCache> cache;
    private final Function<Duration, Shell> shells;
    private final Map<Path, EtcdBinary> inspected = new ConcurrentHashMap<>();

    /**
     * Looks in these places.
     *
     * @param home the project's folder, if labctl runs from one
     * @param path the folders of {@code PATH}
     */
    public ProgramLocator(Optional<Path> home, List<Path> path) {
        this(home, path, LocalShell::new);
    }

    /** Looks in these places, and runs what it finds there in shells from this factory, which takes a timeout. */
    public ProgramLocator(Optional<Path> home, List<Path> path, Function<Duration, Shell> shells) {
        this(home, path, Optional.empty(), shells);
    }

    private ProgramLocator(
            Optional<Path> home, List<Path> path, Optional<ToolCache> cache, Function<Duration, Shell> shells) {
        this.shells = shells;
        this.cache = cache;
        this.home = home;
        this.path = List.copyOf(path);
    }

    /**
     * Looks in this labctl's checkout, on the {@code PATH}, beside an installed labctl, then in the
     * user's cache.
     */
    public static ProgramLocator ofThisMachine(Map<String, String> environment) {
        var path = ProgramSearch.of(environment).folders().stream();
        var beside = installation().map(it -> it.resolveSibling("turtled/bin")).stream();
        return new ProgramLocator(
                home(), Stream.concat(path, beside).toList(), Optional.of(ToolCache.of(environment)), LocalShell::new);
    }

    /** The folder {@code usr/lib/labctl}, if labctl runs from a package or an unpacked archive. */
    public static Optional<Path> installation() {
        return Optional.of(Path.of(System.getProperty("java.class.path", "")).toAbsolutePath())
                .filter(jar -> INSTALLED_JARS.stream().anyMatch(jar::endsWith))
                .map(jar -> jar.resolve("../../../labctl").normalize());
    }

    /** The folder with the launchers labctl, etcdctl and etcdutl, in a checkout or installed. */
    public static Optional<Path> launchers() {
        return home().map(it -> it.resolve("labctl"))
                .or(ProgramLocator::installation)
                .map(it -> it.resolve("bin"));
    }

    /** The launcher of the labctl that includes Cucumber and Serenity. */
    public static Optional<Path> testRunner() {
        return home().map(it -> it.resolve("features"))
                .or(() -> installation().map(it -> it.resolveSibling("turtlelab-test")))
                .map(it -> it.resolve("bin/turtlelab-test"))
                .filter(Files::isExecutable);
    }

    /** The project's folder, if labctl runs from one. */
    public static Optional<Path> home() {
        return home(System.getProperty("java.class.path", ""));
    }

    /**
     * The checkout that contains these jars. A class's code source is unreliable: it may come from
     * an AOT cache built elsewhere.
     */
    static Optional<Path> home(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator, -1))
                .map(jar -> Path.of(jar).toAbsolutePath())
                .flatMap(jar -> enclosingCheckout(jar).stream())
                .findFirst();
    }

    private static Optional<Path> enclosingCheckout(Path jar) {
        for (var folder = parent(jar); folder != null; folder = parent(folder)) {
            if (Files.isExecutable(folder.resolve(TURTLED))) {
                return Optional.of(folder);
            }
        }
        return Optional.empty();
    }

    private static @Nullable Path parent(Path path) {
        return path.getParent();
    }

    /** The command that builds the daemon before its start; empty if none is needed. */
    public Optional<ShellCommand> preparation(LabSpec lab) {

        return switch (lab.engine()) {
            case TURTLED -> buildCommand(turtled());
            case ETCD -> Optional.empty();
        };
    }

    /** The command that builds this turtled; empty unless it runs from a checkout. */
    public static Optional<ShellCommand> buildCommand(Path turtled) {
        var build = ShellCommand.of(turtled.toString()).with(Map.of("TURTLE_BUILD", "only"));
        try {
            return turtled.toRealPath().endsWith(TURTLED) ? Optional.of(build) : Optional.empty();
        } catch (IOException _) { // missing; the start will report it
            return Optional.empty();
        }
    }

    /** The command that starts a node's turtled. */
    ShellCommand turtled(LabSpec lab, NodeLocation location) {
        return ShellCommand.of(
                        turtled().toString(), "--env-file", location.conf().toString())
                .with(environment(lab));
    }

    /**
     * A node's etcd: a version, a name on the {@code PATH}, or a path from the folder of the lab's
     * file.
     */
    EtcdBinary etcd(Optional<String> chosen, LabFolder folder) {
        if (chosen.filter(ToolVersion::namesEtcd).isPresent()) {
            return inspect(find(ToolVersion.parse(chosen.get()))
                    .orElseThrow(() -> notInstalled(chosen.get(), Platform.ofHost())));
        }
        var program = chosen.map(it -> (it.contains("/") ? Optional.<Path>empty() : onPath(it))
                        .orElse(folder.path().resolveSibling(it)))
                .orElseGet(this::etcd);
        return inspect(program);
    }

    /**
     * The server of a tool at this version: from the cache, else an etcd of that version on the
     * PATH.
     */
    public Optional<Path> find(ToolVersion wanted) {
        var program = wanted.tool().program();
        if (wanted.version().isEmpty()) {
            return onPath(program);
        }
        var cached = cache.flatMap(it -> it.find(wanted).stream().findFirst().map(it::folder));
        return cached.map(it -> it.resolve(program))
                .or(() -> allOnPath(program)
                        .filter(it -> wanted.tool() == Tool.ETCD && hasVersion(it, wanted))
                        .findFirst());
    }

    /** A node's etcd for a platform that is not the host's. It must be a release. */
    EtcdBinary etcdFor(Platform platform, Optional<String> chosen) {
        var name = chosen.orElse(ToolVersion.DEFAULT_ETCD);
        if (!ToolVersion.namesEtcd(name)) {
            throw LabException.invalid(
                    "the machines need etcd for %s: name a version such as etcd@3.6, not %s".formatted(platform, name));
        }
        return findEtcdFor(platform, ToolVersion.parse(name)).orElseThrow(() -> notInstalled(name, platform));
    }

    /** The release in the user's cache for that platform. */
    public Optional<EtcdBinary> findEtcdFor(Platform platform, ToolVersion wanted) {
        return cache.map(it -> it.forPlatform(platform))
                .flatMap(it -> it.find(wanted).stream()
                        .findFirst()
                        .map(release -> new EtcdBinary(it.folder(release).resolve("etcd"), release.etcdVersion())));
    }

    private boolean hasVersion(Path etcd, ToolVersion wanted) {
        try {
            return wanted.includes(inspect(etcd).version().toString());
        } catch (LabException _) {
            return false; // one that labs do not support
        }
    }

    /** The error for a tool that is missing, and was not downloaded. */
    public static LabException notInstalled(String tool, Platform platform) {
        return LabException.invalid("%1$s is not installed: run `labctl tools install %1$s%2$s`"
                .formatted(tool, platform.isHost() ? "" : " --for-machines"));
    }

    /** The version of this etcd, asked for only once. */
    public EtcdBinary inspect(Path program) {
        return inspected.computeIfAbsent(program.normalize(), it -> EtcdBinary.inspect(it, shell(EtcdBinary.TIMEOUT)));
    }

    /** A shell for the engines' programs on this host. */
    public Shell shell(Duration timeout) {
        return shells.apply(timeout);
    }

    /**
     * The start command on machines that have the daemon installed and configured.
     *
     * @throws LabException if the lab's engine is not the installed one
     */
    static ShellCommand installed(LabSpec lab) {
        if (lab.engine() != Engine.TURTLED) {
            throw LabException.invalid(("engine %s: the nodes of the driver %s have only turtled installed;"
                            + " use --engine turtled, or --driver local or vagrant")
                    .formatted(lab.engine(), lab.driver()));
        }
        return ShellCommand.of("turtled").with(environment(lab));
    }

    private static Map<String, String> environment(LabSpec lab) {
        return Map.of("TURTLED_HEAP", lab.heap(), LabSocket.VARIABLE, "on");
    }

    /**
     * The daemon's program.
     *
     * @throws LabException when it is not on this machine
     */
    public Path daemon(Engine engine) {
        return switch (engine) {
            case TURTLED -> turtled();
            case ETCD -> etcd();
        };
    }

    /** The program of turtled, if it is on this machine. */
    public Optional<Path> findTurtled() {
        return home.map(folder -> folder.resolve(TURTLED))
                .filter(it -> Files.isExecutable(it) && !HostSystem.isWindows())
                .or(() -> onPath("turtled"));
    }

    private Path turtled() {
        LocalDriver.requireSupported();
        return findTurtled()
                .orElseThrow(() -> LabException.invalid("no turtled on the PATH:"
                        + " install the package turtled, or run labctl from the project's folder"));
    }

    private Path etcd() {
        return onPath("etcd")
                .orElseThrow(() -> LabException.invalid("engine etcd, but no etcd on the PATH:"
                        + " --engine etcd@3.5 downloads one; or use --engine turtled"));
    }

    /** The project's folder, if these are its programs. */
    public Optional<Path> project() {
        return home;
    }

    /** The program of this name on the {@code PATH}. */
    public Optional<Path> onPath(String program) {
        return allOnPath(program).findFirst();
    }

    /**
     * All programs of this name, in the order of the {@code PATH}; then those of {@code labctl
     * tools}.
     */
    public Stream<Path> allOnPath(String program) {
        var cached = cache.stream().flatMap(it -> it.list().stream().map(it::folder));
        return ProgramSearch.in(Stream.concat(path.stream(), cached).toList()).findAll(program);
    }

    /** Whether this is our etcdctl or etcdutl, which the package may link into /usr/bin. */
    public static boolean isBundled(Path tool) {
        try {
            return tool.toRealPath().resolveSibling("").endsWith("labctl/bin");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The tool that restores snapshots for this etcd. Ours makes data dirs for turtled. */
    public static Optional<Path> restoreToolBeside(Path etcd) {
        return Stream.of("etcdutl", "etcdctl")
                .map(etcd::resolveSibling)
                .filter(it -> Files.isExecutable(it) && !isBundled(it))
                .findFirst();
    }
}
