package turtlelab.labctl.cli.room;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import turtlelab.classroom.host.ClassServer;
import turtlelab.classroom.room.message.LinkQrCode;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.seat.HostSettings;
import turtlelab.classroom.seat.SeatHost;
import turtlelab.common.tls.TlsFileException;
import turtlelab.common.tls.TlsFiles;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.lab.Seat;
import turtlelab.labctl.provider.CliSession;

/** The options of a machine that hosts seats, and the start of its server. */
final class HostingOptions {
    /** For taking the labs of all seats down, on few CPUs. */
    static final Duration CLOSE_TIMEOUT = Duration.ofMinutes(10);

    private static final int DEFAULT_SEATS = 20;
    private static final int MAX_PORT = 65_535;

    @Option(
            names = "--seats",
            paramLabel = "N",
            description = "The maximum number of seats that this machine hosts (default: " + DEFAULT_SEATS + ").")
    private @Nullable Integer seats;

    @Option(
            names = "--class-port",
            paramLabel = "N",
            description = "The port of the participants' link (default: " + ClassServer.DEFAULT_PORT + ").")
    private @Nullable Integer port;

    @Option(
            names = "--cert",
            paramLabel = "FILE",
            description = "Serve the link by HTTPS, with this PEM certificate chain.")
    private @Nullable String certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "The PEM key of --cert.")
    private @Nullable String key;

    @Option(
            names = "--public-url",
            paramLabel = "URL",
            description = "Where browsers reach the link: a reverse proxy, or the name in --cert.")
    private @Nullable String publicUrl;

    @Option(
            names = "--idle-after",
            paramLabel = "DURATION",
            description = "Stop the lab of a seat without an open page after this long (default: 30m)."
                    + " The lab of a lesson is deleted, and set up again later.")
    private @Nullable String idleAfter;

    boolean isGiven() {
        return Stream.of(seats, port, certificate, key, publicUrl, idleAfter).anyMatch(Objects::nonNull);
    }

    /** The seats and their server, which are closed together. */
    record HostedClass(SeatHost seats, ClassServer server) implements AutoCloseable {
        @Override
        public void close() {
            try (seats) {
                server.close();
            }
        }
    }

    /** Starts hosting for this room, and prints the link. */
    HostedClass open(LabOptions options, String listen, RoomAddress room, String code, Optional<Path> pack) {
        var session = options.session();
        int most = Objects.requireNonNullElse(seats, DEFAULT_SEATS);
        int number = Objects.requireNonNullElse(port, ClassServer.DEFAULT_PORT);
        if (most < 1 || most > Seat.LAST || number < 0 || number > MAX_PORT) {
            throw OptionValues.invalid(
                    "use 1 to %d --seats, and a --class-port up to %d".formatted(Seat.LAST, MAX_PORT));
        }
        var idle = OptionValues.duration("--idle-after", Objects.requireNonNullElse(idleAfter, "30m"));
        var tls = readTls(session.folder());
        var origin = origin();
        var where = new InetSocketAddress(listen, number);
        buildTurtled(session);
        var host = new SeatHost(
                options.workspace(),
                new HostSettings(
                        new RoomAgent(options.folder()).room().path().resolve("seats"),
                        room,
                        code,
                        most,
                        idle,
                        pack,
                        LessonParticipant::new));
        try {
            var server = new ClassServer(where, tls, origin, code, host);
            host.begin(server::seatLink);
            announce(server.link(), where, session);
            return new HostedClass(host, server);
        } catch (IOException e) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    String.valueOf(e.getMessage()).replace("--port", "--class-port"),
                    e);
        }
    }

    /** In a checkout, or the first participant would wait for the build. */
    private static void buildTurtled(CliSession session) {
        session.context()
                .programLocator()
                .findTurtled()
                .flatMap(ProgramLocator::buildCommand)
                .ifPresent(new LocalShell(Duration.ofMinutes(20))::expect);
    }

    private Optional<SSLContext> readTls(Path folder) {
        if (certificate == null && key == null) {
            return Optional.empty();
        }
        if (certificate == null || key == null) {
            throw OptionValues.invalid("--cert and --key belong together: add the other");
        }
        try {
            return Optional.of(new TlsFiles(
                            folder.resolve(certificate).toString(),
                            folder.resolve(key).toString(),
                            "")
                    .read()
                    .context());
        } catch (TlsFileException e) {
            throw new LabException(LabException.Kind.CONFIGURATION, "--cert, --key: " + e.getMessage(), e);
        }
    }

    /** As a browser writes it in its Origin header. */
    private Optional<URI> origin() {
        if (publicUrl == null) {
            return Optional.empty();
        }
        var origin = publicUrl
                .toLowerCase(Locale.ROOT)
                .replaceFirst("/$", "")
                .replaceFirst("^(https://.*):443$|^(http://.*):80$", "$1$2");
        if (!origin.matches("https?://[a-z0-9.-]+(:[0-9]{1,5})?")) {
            throw OptionValues.invalid(
                    "--public-url %s: write https://HOST or https://HOST:PORT, without a path".formatted(publicUrl));
        }
        return Optional.of(URI.create(origin));
    }

    private void announce(String link, InetSocketAddress where, CliSession session) {
        var out = session.streams().out();
        var err = session.streams().err();
        out.println("Participants open: " + link);
        // Fixed colours, or the code would be inverted on a light terminal.
        var colours = session.terminal().colours() ? List.of("\033[97;40m", "\033[0m") : List.of("", "");
        LinkQrCode.of(link).toLines().forEach(it -> err.println(colours.getFirst() + it + colours.getLast()));
        if (publicUrl == null && where.getAddress().isLoopbackAddress()) {
            err.println("Only this machine can open the link. For others use --listen ADDRESS.");
        } else if (!link.startsWith("https:")) {
            err.println("Traffic is not encrypted: anyone on this network can read it, and take over a seat.");
            err.println("For HTTPS use --cert and --key, or a reverse proxy with --public-url.");
        }
    }
}
