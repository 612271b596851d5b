package turtlelab.labctl.provider;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.vagrant.VagrantDriver;
import turtlelab.drivers.vagrant.VagrantFolder;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Seat;

/**
 * A finder of the lab in one location. An existing lab keeps the configuration that it was created
 * with, even if {@code lab.yaml} changes; a conflicting driver or engine is rejected.
 */
public record LabFinder(CliSession session, LabLocation location, Optional<String> driver, Optional<Engine> engine) {

    private static final String NO_LAB = "no lab exists in %s: run `labctl up`, or go to the folder of your lab";

    /** A finder of the session's default lab. */
    public static LabFinder in(CliSession session) {
        return new LabFinder(session, LabLocation.of(null, session), Optional.empty(), Optional.empty());
    }

    /** The session's existing lab. Unlike {@link #find}, it reads no lab file where nothing was created. */
    public static Optional<LiveLab> findIn(CliSession session) {
        var finder = in(session);
        return finder.location.hasLab() ? finder.find() : Optional.empty();
    }

    /** The existing lab; throws a {@link LabException} if there is none. */
    public LiveLab existing() {
        var lab = find();
        if (lab.isEmpty()) {
            requireHost();
            throw LabException.invalid(NO_LAB.formatted(location.folder().path().getParent()) + seatHint());
        }
        return lab.get();
    }

    /** Refuses the default lab inside a node's machine, where the user means the lab that the machine belongs to. */
    public void requireHost() {
        var note = session.environment().get(CliSession.MACHINE_NOTE);
        if (note != null
                && !location.hasFile()
                && driver.isEmpty()
                && session.seat().isEmpty()) {
            throw LabException.invalid("this command belongs on the host.%n%s".formatted(note));
        }
    }

    /**
     * The recorded lab. One whose machines are all gone is ended first: the Vagrantfile of an earlier release leaves it
     * behind.
     */
    private Optional<LabSpec> readRecord() {
        var recorded = location.folder().recorded();
        var ended = location.vagrantFolder().filter(VagrantFolder::hasEnded);
        if (ended.isEmpty()) {
            return recorded;
        }
        if (recorded.isPresent() && recorded.get().driver().equals(VagrantDriver.NAME)) {
            try {
                LabProvider.of(live(recorded.get())).destroy();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw LabException.unavailable(
                        "interrupted while a lab without machines was removed: repeat the command");
            }
        }
        ended.get().forgetLab();
        return location.folder().recorded();
    }

    /** An extra message line if other seats have labs here; otherwise empty. */
    public String seatHint() {
        var seats = location.seats().stream().map(Seat::toString).toList();
        return seats.isEmpty()
                ? ""
                : "%nSeats with a lab here: %s. Name yours by --seat N, or export LAB_SEAT=N"
                        .formatted(String.join(", ", seats));
    }

    /** The existing lab, if any. */
    public Optional<LiveLab> find() {
        return readRecord()
                .map(it -> checked(it, Conflict::refuse))
                .or(this::adopt)
                .map(this::live);
    }

    /** Adopts the lab of the file if its nodes exist, although labctl did not create them. */
    private Optional<LabSpec> adopt() {
        if ((!location.hasFile() && location.machines().isEmpty())
                || session.seat().isPresent()) {
            return Optional.empty();
        }
        var lab = describe(Optional.empty());
        if (!live(lab).driver().hasExternalNodes()) {
            return Optional.empty();
        }
        location.folder().record(lab);
        return Optional.of(lab);
    }

    /** The existing lab, or else the one that the file and the options describe. */
    public LiveLab planned(Optional<Integer> count) {
        return planned(count, Conflict::refuse);
    }

    /** The lab for a command that creates it. A conflict with an existing lab also says how to replace that lab. */
    public LiveLab toCreate(Optional<Integer> count) {
        return planned(count, Conflict::refuseCreation);
    }

    private LiveLab planned(Optional<Integer> count, Function<Conflict, LabException> refusal) {
        var existing = readRecord().map(it -> checked(it, refusal));
        existing.ifPresent(lab -> count.ifPresent(it -> checkCount(lab, it, refusal)));
        if (existing.isEmpty()) {
            requireHost();
            session.seat().ifPresent(session.registry()::checkFree);
        }
        return live(existing.orElseGet(() -> describe(count, refusal)));
    }

    /** Whether this folder has Vagrant machines that are not this lab's. */
    public boolean hasOtherMachines(LabSpec lab) {
        return !lab.driver().equals(VagrantDriver.NAME) && location.machines().isPresent();
    }

    /** Existing machines keep the number and network that they were created with. */
    private Map<String, String> variables() {
        return location.machines().flatMap(VagrantFolder::variables).orElseGet(session::environment);
    }

    /** The lab of the file, the environment and the options, even if another one exists. */
    public LabSpec describe(Optional<Integer> count) {
        return describe(count, Conflict::refuse);
    }

    private LabSpec describe(Optional<Integer> count, Function<Conflict, LabException> refusal) {
        var lab = location.spec();
        if (location.machines().isPresent()) {
            lab = lab.withDriver(VagrantDriver.NAME);
        }
        if (driver.isPresent()) {
            lab = lab.withDriver(driver.get());
        }
        if (engine.isPresent()) {
            lab = lab.withEngine(engine.get());
        }
        lab = session.adaptToEmulation(lab);
        var nodes = count.or(this::turtles);
        if (location.machines().flatMap(VagrantFolder::variables).isPresent() && count.isPresent()) {
            checkCount(turtles().map(lab::withNodes).orElse(lab), count.get(), refusal);
        }
        lab = nodes.isPresent() ? lab.withNodes(nodes.get()) : lab;
        var seat = session.seat();
        lab = seat.isPresent() ? seat.get().applyTo(lab) : lab;
        var network = variables().get("LAB_NET");
        return session.context().loopback().applyTo(network == null ? lab : onNetwork(lab, network));
    }

    /** Applies {@code LAB_NET} from the environment, as the Vagrantfile does. */
    private static LabSpec onNetwork(LabSpec lab, String network) {
        if (!network.matches("[0-9]{1,3}([.][0-9]{1,3}){2}")) {
            throw LabException.invalid(
                    "LAB_NET=%s in the environment: use three numbers, such as 192.168.56".formatted(network));
        }
        return lab.onNetwork(network);
    }

    /** The node count from {@code TURTLES} in the environment, as the Vagrantfile reads it. */
    private Optional<Integer> turtles() {
        var turtles = variables().get("TURTLES");
        if (turtles != null && !turtles.matches("[1357]")) {
            throw LabException.invalid("TURTLES=%s in the environment: use 1, 3, 5 or 7".formatted(turtles));
        }
        return Optional.ofNullable(turtles).map(Integer::valueOf);
    }

    private LabSpec checked(LabSpec existing, Function<Conflict, LabException> refusal) {
        if (engine.isPresent() && engine.get() != existing.engine()) {
            throw refusal.apply(new Conflict("engine " + existing.engine(), "--engine"));
        }
        if (driver.isPresent() && !driver.get().equals(existing.driver())) {
            throw refusal.apply(new Conflict("driver " + existing.driver(), "--driver"));
        }

        return existing;
    }

    private static void checkCount(LabSpec existing, int count, Function<Conflict, LabException> refusal) {
        if (existing.nodes().size() != count) {
            throw refusal.apply(new Conflict(existing.nodes().size() + " nodes", "the number of nodes"));
        }
    }

    /**
     * An option that contradicts the existing lab.
     *
     * @param actual what the lab was created with
     */
    public record Conflict(String actual, String option) {
        LabException refuse() {
            return LabException.refused(describe());
        }

        /** The error of a command that creates labs, whose user may want a different lab. */
        public LabException refuseCreation() {
            return LabException.refused(
                    describe() + ". To replace the lab, save its keys with `labctl ctl snapshot save FILE`,"
                            + " delete it with `labctl down`, and repeat this command with --from FILE");
        }

        private String describe() {
            return "this lab was created with %s: leave out %s".formatted(actual, option);
        }
    }

    private LiveLab live(LabSpec lab) {
        var folder = location.folder();
        var opened = session.drivers().open(lab.driver(), folder.path());
        if (opened instanceof VagrantDriver machines) {
            machines.checkOwnership();
        }
        return new LiveLab(lab, folder, opened, session.context());
    }
}
