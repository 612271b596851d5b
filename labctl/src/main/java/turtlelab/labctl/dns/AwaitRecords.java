package turtlelab.labctl.dns;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;
import turtlelab.join.base.InParallel;
import turtlelab.join.srv.Dns;
import turtlelab.join.srv.DnsFailure;
import turtlelab.join.srv.SrvTarget;

/**
 * A check that waits until every node's <em>own</em> resolver returns exactly the expected number of targets for both services, and an address for each. A cluster that starts earlier may bootstrap as two.
 */
public final class AwaitRecords {
    private static final List<String> SERVICES = List.of("etcd-server", "etcd-client");

    /**
 * Terminal width.
 */
    private static final int WIDTH = 79;

    private static final int BRIEF = 12;
    private static final String TOO_MANY =
            "%n  `labctl dns records` shows them, `labctl dns rm NODE` removes one".formatted();

    private final String domain;
    private final int expected;
    private final Clock time;

    public AwaitRecords(String domain, int expected, Clock time) {
        this.domain = domain;
        this.expected = expected;
        this.time = time;
    }

    /**
 * A network location and the resolver used there.
 */
    public record Observer(String name, Dns dns) {}

    /**
 * The timeout and the poll interval.
 */
    public record Patience(Duration limit, Duration pause) {}

    /**
 * Waits for all observers.
 * @param told receives what is missing, whenever that changes
 * @throws LabFailure on timeout, listing what is still missing
 */
    public void run(List<Observer> observers, Patience patience, Consumer<String> told)
            throws InterruptedException {
        var deadline = Deadline.in(patience.limit(), time);
        var last = List.<String>of();
        while (true) {
            var missing = all(InParallel.map(observers, this::complaints), observers);
            if (missing.isEmpty()) {
                return;
            }
            if (!missing.equals(last)) {
                missing.forEach(told);
                last = missing;
            }
            if (deadline.isOver()) {
                throw new LabFailure(
                        LabFailure.Kind.UNAVAILABLE,
                        "DNS is not ready after %d s:%n  %s"
                                .formatted(
                                        patience.limit().toSeconds(),
                                        String.join(System.lineSeparator() + "  ", missing)));
            }
            time.pause(patience.pause());
        }
    }

    /**
 * A problem found by an observer.
 * @param seen true for a wrong number of targets, false for a lookup error
 * @param detail omitted if the line would be too long
 */
    private record Complaint(boolean seen, String text, String detail) {
        String of(List<String> names) {
            var who = who(names);
            var line =
                    seen
                            ? "%s %s %s".formatted(who, names.size() == 1 ? "sees" : "see", text)
                            : who + ": " + text;
            return line.length() + detail.length() <= WIDTH ? line + detail : line;
        }

        private static String who(List<String> names) {
            var all = String.join(", ", names.stream().map(Complaint::brief).toList());
            return all.length() <= WIDTH / 3 ? all : "%d nodes".formatted(names.size());
        }

        /**
 * Abbreviates long generated node names.
 */
        private static String brief(String name) {
            return name.length() <= 2 * BRIEF ? name : name.substring(0, BRIEF) + "…";
        }
    }

    /**
 * Merges identical problems of several observers into one line.
 */
    private static List<String> all(List<List<Complaint>> complaints, List<Observer> observers) {
        var names = new LinkedHashMap<Complaint, List<String>>();
        for (int i = 0; i < observers.size(); i++) {
            for (var complaint : complaints.get(i)) {
                names.computeIfAbsent(complaint, _ -> new ArrayList<>())
                        .add(observers.get(i).name());
            }
        }
        return names.entrySet().stream().map(it -> it.getKey().of(it.getValue())).toList();
    }

    /** What this observer does not see yet. */
    public List<String> missing(Observer observer) {
        return all(List.of(complaints(observer)), List.of(observer));
    }

    private List<Complaint> complaints(Observer observer) {
        var complaints = new ArrayList<Complaint>();
        for (var service : SERVICES) {
            try {
                var targets = observer.dns().targets(service, domain);
                if (targets.size() != expected) {
                    complaints.add(number(service, targets));
                }
                targets.forEach(target -> resolve(observer, target, complaints));
            } catch (DnsFailure e) {
                complaints.add(failed(observer, e));
            }
        }
        return complaints.stream().distinct().toList();
    }

    private Complaint number(String service, List<SrvTarget> targets) {
        var what =
                "%d of %d targets of _%s._tcp.%s"
                        .formatted(targets.size(), expected, service, domain);
        if (targets.size() > expected) {
            return new Complaint(true, what + TOO_MANY, "");
        }
        var hosts = targets.stream().map(SrvTarget::host).sorted().toList();
        return new Complaint(true, what, " (%s)".formatted(String.join(", ", hosts)));
    }

    private Complaint failed(Observer observer, DnsFailure e) {
        return new Complaint(false, e.getMessage() + remembered(observer, e), "");
    }

    /**
 * A hint about negative caching: an early miss is repeated for a while after the record exists.
 */
    private String remembered(Observer observer, DnsFailure failure) {
        return Optional.of(failure)
                .filter(DnsFailure::missing)
                .flatMap(_ -> observer.dns().missRemembered(domain))
                .map(time -> " (a miss may be cached for %d s)".formatted(time.toSeconds()))
                .orElse("");
    }

    private void resolve(Observer observer, SrvTarget target, List<Complaint> complaints) {
        try {
            observer.dns().addresses(target.host());
        } catch (DnsFailure e) {
            complaints.add(failed(observer, e));
        }
    }
}
