package turtlelab.labctl.cli.open;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import turtlelab.drivers.Drivers;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.vagrant.VagrantDriver;
import turtlelab.drivers.vagrant.VagrantFolder;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.Lab;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Seat;

/**
 * The options that select a command's lab. An existing lab keeps the configuration that it was created with, even if {@code lab.yaml} changes; conflicting options are rejected.
 */
public final class LabOptions {

    private static final String ELECTION_TIMEOUT = "election-timeout";

    private static final String NONE =
            "no lab exists in %s: run `labctl up`, or go to the folder of your lab";
    private static final String OTHER_MACHINES =
            "This folder also has Vagrant machines, which are left alone. labctl takes them over"
                    + " after `labctl down`; `vagrant destroy` removes them.";

    private static final String USUAL =
            "No lab.yaml here: creating the default lab. `labctl init` writes one to edit.";

    @Option(
            names = "--lab",
            paramLabel = "FILE",
            description = "The lab's file or folder (default: the nearest here or above).")
    private @Nullable Path file;

    @Option(
            names = "--driver",
            paramLabel = "NAME",
            description = "Where nodes run: " + Drivers.NAMES + ".")
    private @Nullable String driver;

    @Option(
            names = "--engine",
            paramLabel = "NAME",
            description = "What nodes run: ${COMPLETION-CANDIDATES}.")
    private @Nullable Engine engine;

    private @Nullable Session given;
    private boolean hasWarned;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec verb;

    /**
 * The current lab, for a command whose arguments picocli does not parse.
 */
    public static Optional<LiveLab> ifRaisedIn(Session session) {
        var options = new LabOptions();
        options.given = session;
        boolean exists = options.folder().isRecorded() || options.place().machines().isPresent();
        options.hasWarned = true;
        return exists ? options.ifRaised() : Optional.empty();
    }

    /** This run of labctl. */
    public Session session() {
        return given != null ? given : ((Session.Source) root()).session();
    }

    /**
 * The invoker for other commands.
 */
    public Caller caller() {
        return (Caller) root();
    }

    private Object root() {
        if (verb == null) {
            throw new IllegalStateException("used outside of a command line");
        }
        return verb.root().userObject();
    }

    /**
 * The existing lab, for commands that need one.
 * @throws LabFailure if there is none
 */
    public LiveLab raised() {
        return ifRaised()
                .orElseThrow(
                        () ->
                                new LabFailure(
                                        LabFailure.Kind.CONFIGURATION,
                                        NONE.formatted(folder().path().getParent()) + seats()));
    }

    /**
 * An extra message line if other seats have labs here; otherwise empty.
 */
    public String seats() {
        var seats = place().seats().stream().map(Seat::toString).toList();
        return seats.isEmpty()
                ? ""
                : "%nSeats with a lab here: %s. Name yours by --seat N, or export LAB_SEAT=N"
                        .formatted(String.join(", ", seats));
    }

    /**
 * Updates this lab's entry in the machine's lab registry.
 */
    public void enrol() {
        try {
            session().roster().update(folder());
        } catch (LabFailure _) {
            return; // a damaged record, which the command has already reported
        }
    }

    /**
 * The existing lab, if any.
 */
    public Optional<LiveLab> ifRaised() {
        return folder().raised().map(this::checked).or(this::found).map(this::live);
    }

    /**
 * Adopts the lab of the file if its nodes exist, although labctl did not create them.
 */
    private Optional<Lab> found() {
        if ((!place().hasFile() && place().machines().isEmpty()) || session().seat().isPresent()) {
            return Optional.empty();
        }
        var lab = wanted(Optional.empty());
        if (!live(lab).driver().findsNodes()) {
            return Optional.empty();
        }
        folder().record(lab);
        return Optional.of(lab);
    }

    /**
 * The existing lab, or else the one that the file and the options describe.
 */
    public LiveLab planned(Optional<Integer> count) {
        var raised = folder().raised().map(this::checked);
        raised.ifPresent(lab -> count.ifPresent(it -> checkCount(lab, it)));
        if (raised.isEmpty()) {
            session().seat().ifPresent(session().roster()::checkFree);
        }
        return live(raised.orElseGet(() -> wanted(count)));
    }

    /**
 * Like {@link #planned}, for a command that creates the lab.
 * @throws LabFailure if a new lab has an invalid node count; an existing lab may have any count
 */
    public LiveLab toRaise(Optional<Integer> count) {
        var lab = planned(count);
        if (folder().raised().isEmpty()) {
            if (hasOtherMachines(lab.lab())) {
                throw new LabFailure(
                        LabFailure.Kind.REFUSED,
                        "this folder has Vagrant machines: `labctl start` starts them, `labctl"
                                + " down` destroys them; for a lab beside them add --seat 1");
            }
            int nodes = lab.lab().nodes().size();
            NodeCount.check("%d nodes in %s".formatted(nodes, place().file()), nodes);
            if (!place().hasFile()) {
                session().streams().err().println(USUAL);
            }
        }
        return lab;
    }

    private boolean hasOtherMachines(Lab lab) {
        return !lab.driver().equals(VagrantDriver.NAME) && place().machines().isPresent();
    }

    /** Existing machines keep the number and network that they were created with. */
    private Map<String, String> variables() {
        return place().machines()
                .flatMap(VagrantFolder::variables)
                .orElseGet(session()::environment);
    }

    private Lab wanted(Optional<Integer> count) {
        var lab = place().lab();
        if (place().machines().isPresent()) {
            lab = lab.withDriver(VagrantDriver.NAME);
        }
        if (driver != null) {
            lab = lab.withDriver(driver);
        }
        if (engine != null) {
            lab = lab.withEngine(engine);
        }
        if (session().emulates(lab) && !lab.settings().written().containsKey(ELECTION_TIMEOUT)) {
            // An emulated node stalls for seconds on new code; /health waits one election timeout.
            lab = lab.withSettings(lab.settings().with(ELECTION_TIMEOUT, "5000"));
        }
        var nodes = count.or(this::turtles);
        if (place().machines().flatMap(VagrantFolder::variables).isPresent() && count.isPresent()) {
            checkCount(turtles().map(lab::withNodes).orElse(lab), count.get());
        }
        lab = nodes.isPresent() ? lab.withNodes(nodes.get()) : lab;
        var seat = session().seat();
        lab = seat.isPresent() ? seat.get().take(lab) : lab;
        var network = variables().get("LAB_NET");
        return network == null ? lab : moved(lab, network);
    }

    /**
 * Applies {@code LAB_NET} from the environment, as the Vagrantfile does.
 */
    private static Lab moved(Lab lab, String network) {
        if (!network.matches("[0-9]{1,3}([.][0-9]{1,3}){2}")) {
            throw new LabFailure(
                    LabFailure.Kind.CONFIGURATION,
                    "LAB_NET=%s in the environment: use three numbers, such as 192.168.56"
                            .formatted(network));
        }
        return lab.onNetwork(network);
    }

    /**
 * The node count from {@code TURTLES} in the environment, as the Vagrantfile reads it.
 */
    private Optional<Integer> turtles() {
        var turtles = variables().get("TURTLES");
        if (turtles != null && !turtles.matches("[1357]")) {
            throw new LabFailure(
                    LabFailure.Kind.CONFIGURATION,
                    "TURTLES=%s in the environment: use 1, 3, 5 or 7".formatted(turtles));
        }
        return Optional.ofNullable(turtles).map(Integer::valueOf);
    }

    private Lab checked(Lab raised) {
        if (engine != null && engine != raised.engine()) {
            throw raisedOtherwise("engine " + raised.engine());
        }
        if (driver != null && !driver.equals(raised.driver())) {
            throw raisedOtherwise("driver " + raised.driver());
        }
        if (!hasWarned && hasOtherMachines(raised)) {
            hasWarned = true;
            session().streams().err().println(OTHER_MACHINES);
        }
        return raised;
    }

    private static void checkCount(Lab raised, int count) {
        if (raised.nodes().size() != count) {
            throw raisedOtherwise("%d nodes".formatted(raised.nodes().size()));
        }
    }

    /**
 * The error for an option that conflicts with the existing lab.
 */
    public static LabFailure raisedOtherwise(String how) {
        return new LabFailure(
                LabFailure.Kind.REFUSED,
                "this lab was created with %s: run `labctl down` first, which removes its data"
                        .formatted(how));
    }

    private LiveLab live(Lab lab) {
        var session = session();
        var folder = folder();
        var opened = session.drivers().open(lab.driver(), folder.path());
        return new LiveLab(lab, folder, opened, session.surroundings());
    }

    /**
 * The lab's state folder, whether or not the lab exists.
 */
    public LabFolder folder() {
        return place().folder();
    }

    private LabPlace place() {
        return LabPlace.of(file, session());
    }
}
