package turtlelab.classroom.agenda;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import turtlelab.classroom.lesson.LessonRequirement;
import turtlelab.classroom.lesson.run.LessonPrograms;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.lab.preflight.Diagnostic;
import turtlelab.labctl.render.SizeFormat;

/** The check on the day before a class: can this machine run every item, for so many seats? */
public record AgendaCheck(AgendaPlan plan, ProgramLocator programs) {
    private static final long MB = 1_000_000;

    // Proportional set sizes, rounded up: see the manual's page on performance.
    private static final long TURTLED = 100 * MB;
    private static final long ETCD = 40 * MB;
    private static final long HELPER = 90 * MB;
    private static final long KUBERNETES = 400 * MB;
    private static final long SERVER = 600 * MB;

    private static final int SEATS_PER_CPU = 3;

    /** The findings, given the bytes of memory that are available. */
    public List<Diagnostic> examine(int seats, OptionalLong available) {
        var findings = new ArrayList<Diagnostic>();
        long most = 0;
        var largest = "";
        for (var entry : plan.entries()) {
            var all = entry.programs(programs);
            var name = "%s %s %s"
                    .formatted(entry.time(), entry.item().kind(), entry.item().name());
            var obstacle = all.stream()
                    .flatMap(it -> it.obstacle().or(it::findMissingEtcd).stream())
                    .findFirst();
            if (!all.isEmpty()) {
                findings.add(obstacle.map(it -> Diagnostic.problem(name + " cannot run", it))
                        .orElse(Diagnostic.ok(name)));
            }
            long bytes = all.stream().mapToLong(AgendaCheck::estimate).max().orElse(0);
            if (bytes > most) {
                most = bytes;
                largest = entry.item().name();
            }
        }
        long needed = SERVER + seats * most;
        var what = "memory: %s %s for %s"
                .formatted(seats == 1 ? "1 seat needs" : seats + " seats need", SizeFormat.of(needed), largest);
        if (available.isEmpty()) {
            findings.add(Diagnostic.note(what + "; what is available is unknown", ""));
        } else {
            long fit = Math.max(0, available.getAsLong() - SERVER) / Math.max(1, most);
            what += "; %s are available".formatted(SizeFormat.of(available.getAsLong()));
            var fix = "host at most %d seats here, and the others with `labctl room host` elsewhere".formatted(fit);
            findings.add(fit >= seats ? Diagnostic.ok(what) : Diagnostic.problem(what, fix));
        }
        return findings;
    }

    /** Too few CPUs make a class slow, but do not stop it. */
    public static Diagnostic examineCpus(int seats, int cpus) {
        var what = "CPUs: %d, which suit up to %d seats".formatted(cpus, cpus * SEATS_PER_CPU);
        return seats <= cpus * SEATS_PER_CPU
                ? Diagnostic.ok(what)
                : Diagnostic.note(
                        what + "; " + seats + " seats will be slow",
                        "use a larger machine, or host some seats with `labctl room host` elsewhere");
    }

    /** Each lab has a fault daemon; an incident's shop and each service are a JVM too. */
    private static long estimate(LessonPrograms programs) {
        var lesson = programs.lesson();
        long node = programs.target().engine() == Engine.ETCD ? ETCD : TURTLED;
        long lab = lesson.setups()
                .mapToLong(it ->
                        Math.max(it.size(), 3) * node + HELPER * (1 + it.serve().size()))
                .max()
                .orElse(0);
        return lab
                + (lesson.isIncident() || lesson.uses("time") ? HELPER : 0)
                + (lesson.needs().contains(LessonRequirement.KUBERNETES) ? KUBERNETES : 0);
    }
}
