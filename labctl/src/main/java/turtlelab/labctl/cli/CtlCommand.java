package turtlelab.labctl.cli;

import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import turtlelab.ctl.setting.Setting;
import turtlelab.join.cluster.Pass;
import turtlelab.join.motion.Pace;
import turtlelab.join.tls.TlsFiles;
import turtlelab.labctl.cert.Bearer;
import turtlelab.labctl.cli.join.LiveGuard;
import turtlelab.labctl.cli.open.Given;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.cli.open.Session;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Lodge;
import turtlelab.labctl.lab.Ports;

/**
 * The help entry and defaults of {@code labctl ctl}; {@link Labctl} passes its arguments on unparsed. Without explicit endpoints it connects to the current lab.
 */
@Command(
        name = CtlCommand.NAME,
        header = "Run etcdctl commands on the lab: `labctl ctl member list`.",
        description = {
            "Without --endpoints or ETCDCTL_ENDPOINTS it connects to the current lab.",
            "In a TLS lab it presents root's certificate, unless another is given.",
            "A seat overrides ETCDCTL_ENDPOINTS.",
            "Timeouts are longer while `labctl time` slows the lab.",
            "`member add` consults the quorum guard first, since a new voter counts before it runs: it exits with 2 (1 for the v2 command) if the new member could cause quorum loss. --force adds it anyway, as bin/etcdctl always does."
        },
        footer = {
            "%nExamples:",
            "  labctl ctl cluster-health",
            "  labctl ctl member list",
            "  labctl ctl member add n4 --peer-urls=http://127.0.0.5:2380 --learner",
            "  labctl ctl --help               list its commands"
        })
final class CtlCommand {

    static final String NAME = "ctl";

    private static final String ENDPOINTS = "ETCDCTL_ENDPOINTS";
    private static final Set<String> PLACES =
            Set.of(ENDPOINTS, "ETCDCTL_ENDPOINT", "ETCDCTL_PEERS", "ETCDCTL_DISCOVERY_SRV");
    private static final String PLACE =
            "(--?(endpoints?|peers|discovery-srv)|-C|-D|-d)(=.*)?|-[dDC].+";

    /**
 * In lab time; longer than a node's own request timeout.
 */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** An emulated node takes seconds for the first request of each kind. */
    private static final Duration EMULATED_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration PATIENCE_BY_HAND = Duration.ofHours(1);
    private static final String STANDS =
            "labctl: time is paused; requests that need other nodes wait for `labctl time deliver`";

    private CtlCommand() {}

    /**
 * The environment, with the lab's endpoints if there is a lab and no others are given.
 */
    static Map<String, String> environment(Session session, List<String> words) {
        var given = new HashMap<>(session.environment());
        if (session.seat().isPresent()) {
            given.keySet().removeAll(PLACES); // they may be those of another seat
        }
        if (given.keySet().stream().anyMatch(PLACES::contains)
                || flags(words).anyMatch(it -> it.matches(PLACE))) {
            return given;
        }
        LabOptions.ifRaisedIn(session)
                .map(LiveLab::endpoints)
                .or(() -> session.seat().map(it -> it.host() + ":" + Ports.STANDARD.client()))
                .ifPresent(it -> given.put(ENDPOINTS, Given.url(it)));
        return given;
    }

    /**
 * Adds the quorum guard and, if the target is a TLS lab, root's client certificate.
 */
    static Setting inLab(Setting setting, Session session, List<String> words) {
        Supplier<Optional<LiveLab>> meant =
                () -> LabOptions.ifRaisedIn(session).filter(lab -> isNamed(lab, setting, words));
        boolean hasCertificates = Files.exists(folder(session).certificates());
        var files =
                (hasCertificates ? meant.get() : Optional.<LiveLab>empty())
                        .filter(it -> it.lab().tls())
                        .map(it -> it.authority().files(Bearer.ROOT));
        var pace = new Lodge(folder(session)).pace();
        var slowedLab = pace == Pace.FULL ? Optional.<LiveLab>empty() : meant.get();
        var patient = slowedLab.map(it -> slowed(setting, pace, it)).orElse(setting);
        if (session.environment().containsKey("LAB_ACCELERATION")
                && meant.get().map(LiveLab::lab).filter(session::emulates).isPresent()) {
            patient = patient.waiting(EMULATED_TIMEOUT);
        }
        return patient.with(files.orElse(TlsFiles.NONE))
                .routedBy(url -> meant.get().map(lab -> lab.route(url)).orElse(url))
                .guardedBy(new LiveGuard(() -> meant.get().map(LiveLab::pass).orElse(Pass.NONE)));
    }

    private static boolean isNamed(LiveLab lab, Setting setting, List<String> words) {
        var named =
                String.join(" ", words)
                        + PLACES.stream()
                                .map(it -> setting.environment().getOrDefault(it, ""))
                                .toList();
        return Stream.of(lab.endpoints().split(",", -1))
                .anyMatch(it -> named.contains(it.replaceFirst(".*//", "")));
    }

    private static Setting slowed(Setting setting, Pace pace, LiveLab lab) {
        if (pace != Pace.HAND) {
            return setting.waiting(pace.stretch(PATIENCE));
        }
        if (!lab.lab().tls()) { // with TLS no message is held
            setting.streams().err().println(STANDS);
        }
        return setting.waiting(PATIENCE_BY_HAND);
    }

    private static LabFolder folder(Session session) {
        return LabFolder.beside(session.labFile(), session.seat());
    }

    /**
 * Arguments after {@code --} belong to another program.
 */
    private static Stream<String> flags(List<String> words) {
        return words.stream().takeWhile(it -> !it.equals("--"));
    }
}
