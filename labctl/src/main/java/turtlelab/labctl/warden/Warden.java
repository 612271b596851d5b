package turtlelab.labctl.warden;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Clock;
import turtlelab.labctl.fault.Book;
import turtlelab.labctl.fault.Faults;
import turtlelab.labctl.fault.Means;
import turtlelab.labctl.fault.kind.Climate;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.relay.Gate;
import turtlelab.labctl.relay.Lookout;
import turtlelab.labctl.render.Progress;

/**
 * The daemon that reconciles a lab with its fault file, many times a second. It runs in a {@link Lodge}, and keeps no state that a successor could not rebuild.
 */
public final class Warden {

    private static final Duration ROUND = Duration.ofMillis(50);
    private static final Duration CALM_ROUND = Duration.ofMillis(200);
    private static final int MOST_LOGGED = 1000;
    private static final Path OWN_FOLDER = Path.of("/proc/self/cwd");

    private final Daemons daemons = new Daemons();
    private final Relays relays;
    private final Famine famine = new Famine();
    private final List<Post<?>> posts;
    private volatile LiveLab lab;
    private volatile Duration pause = ROUND;
    private final Set<String> logged = new HashSet<>();

    private Warden(LiveLab lab) {
        this.lab = lab;
        var gate = new Gate(lab.lodge().clock(), new Lookout(Clock.SYSTEM, Book::now));
        relays = new Relays(daemons, gate);
        try {
            Gatekeeper.open(lab.lodge(), gate);
        } catch (IOException e) { // relays still work, at normal speed and unobserved
            log(e);
        }
        var inherited = new Book(lab.lodge()).read().faults();
        posts =
                List.of(
                        new Post<>(new Firewall(), inherited),
                        new Post<>(new NetemShaper(), inherited),
                        new Post<>(new Switches(), inherited));
    }

    /**
 * Runs for as long as the lab exists.
 */
    public static void main(String[] args) throws InterruptedException {
        var folder = folder().orElseThrow();
        var warden = new Warden(LiveLab.on(folder.raised().orElseThrow(), folder));
        Thread.ofPlatform().daemon().name("fault-expiry").start(warden::healInTime);
        for (var now = folder(); now.isPresent(); now = folder()) {
            try {
                warden.follow(now.get());
                warden.makeRound();
            } catch (LabFailure | UncheckedIOException e) { // such as a full disk: keep relaying
                warden.log(e);
            }
            Clock.SYSTEM.pause(warden.pause);
        }
    }

    /**
 * The lab's folder, even if it has been moved.
 */
    private static Optional<LabFolder> folder() {
        try {
            var lodge =
                    Files.isSymbolicLink(OWN_FOLDER) ? OWN_FOLDER : Path.of("").toAbsolutePath();
            return Optional.of(new LabFolder(lodge.toRealPath().resolve("..")))
                    .filter(LabFolder::isRecorded);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private void follow(LabFolder folder) {
        folder.raised()
                .filter(it -> !it.equals(lab.lab()) || !folder.path().equals(lab.folder().path()))
                .ifPresent(it -> lab = LiveLab.on(it, folder));
    }

    private void makeRound() {
        var book = new Book(lab.lodge());
        var page = book.read();
        var climate = new Climate(page.faults(), Book.now());
        var problems = new ArrayList<String>();
        daemons.look(lab, page);
        for (var node : lab.lab().nodes()) {
            try {
                relays.follow(lab, node);
                posts.forEach(post -> post.keepUp(lab, node, daemons.of(node), climate));
            } catch (IOException | LabFailure e) {
                problems.add(node.name() + ": " + e.getMessage());
                log(e);
            }
        }
        relays.set(climate, !page.faults().isEmpty() && new Means(lab).hasFirewall());
        famine.set(lab, climate);
        pause = page.faults().isEmpty() && !relays.awaitNodes() ? CALM_ROUND : ROUND;
        if (page.edition() > 0) {
            book.sign(new Book.Receipt(page.edition(), String.join("; ", problems)));
        }
    }

    /**
 * Runs on its own thread, since restarting a node takes seconds and needs the main loop.
 */
    private void healInTime() {
        while (true) {
            try {
                Clock.SYSTEM.pause(pause);

                if (new Book(lab.lodge()).hasOverdue()) {
                    new Faults(lab, Progress.silent()).healOverdue();
                }
            } catch (LabFailure | UncheckedIOException e) {
                log(e);
            } catch (InterruptedException _) {
                return;
            }
        }
    }

    private synchronized void log(Exception problem) {
        var message = String.valueOf(problem.getMessage());
        if (logged.size() < MOST_LOGGED && logged.add(message)) {
            System.err.println(Instant.now() + " " + message);
        }
    }
}
