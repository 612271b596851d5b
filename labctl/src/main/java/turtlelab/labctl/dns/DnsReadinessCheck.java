package turtlelab.labctl.dns;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.InParallel;
import turtlelab.common.discovery.dns.Dns;
import turtlelab.common.discovery.dns.DnsLookupException;
import turtlelab.common.discovery.dns.SrvTarget;
import turtlelab.drivers.exec.LabException;

/**
 * A check that waits until every node's <em>own</em> resolver returns exactly the expected number
 * of targets for both services, and an address for each. A cluster that starts earlier may
 * bootstrap as two.
 */
public final class DnsReadinessCheck {
    private static final List<String> SERVICES = List.of("etcd-server", "etcd-client");

    /** Terminal width. */
    private static final int WIDTH = 79;

    private static final int SHORT_NAME_LENGTH = 12;
    private static final String TOO_MANY =
            "%n  `labctl dns records` shows them, `labctl dns rm NODE` removes one".formatted();

    private final String domain;
    private final int expected;
    private final Clock time;

    public DnsReadinessCheck(String domain, int expected, Clock time) {
        this.domain = domain;
        this.expected = expected;
        this.time = time;
    }

    /** A network location and the resolver used there. */
    public record Observer(String name, Dns dns) {}

    /** The timeout and the poll interval. */
    public record Polling(Duration timeout, Duration interval) {}

    /**
     * Waits for all observers.
     *
     * @param listener receives what is missing, whenever that changes
     * @throws LabException on timeout, listing what is still missing
     */
    public void run(List<Observer> observers, Polling polling, Consumer<String> listener) throws InterruptedException {
        var deadline = Deadline.in(polling.timeout(), time);
        var last = List.<String>of();
        while (true) {
            var missing = merge(InParallel.map(observers, this::problems), observers);
            if (missing.isEmpty()) {
                return;
            }
            if (!missing.equals(last)) {
                missing.forEach(listener);
                last = missing;
            }
            if (deadline.isOver()) {
                throw LabException.unavailable("DNS is not ready after %d s:%n  %s"
                        .formatted(polling.timeout().toSeconds(), String.join(System.lineSeparator() + "  ", missing)));
            }
            time.pause(polling.interval());
        }
    }

    /**
     * A problem found by an observer.
     *
     * @param seen true for a wrong number of targets, false for a lookup error
     * @param detail omitted if the line would be too long
     */
    private record Problem(boolean seen, String text, String detail) {
        String of(List<String> names) {
            var subject = subject(names);
            var line = seen
                    ? "%s %s %s".formatted(subject, names.size() == 1 ? "sees" : "see", text)
                    : subject + ": " + text;
            return line.length() + detail.length() <= WIDTH ? line + detail : line;
        }

        private static String subject(List<String> names) {
            var all = String.join(", ", names.stream().map(Problem::abbreviate).toList());
            return all.length() <= WIDTH / 3 ? all : "%d nodes".formatted(names.size());
        }

        /** Abbreviates long generated node names. */
        private static String abbreviate(String name) {
            return name.length() <= 2 * SHORT_NAME_LENGTH ? name : name.substring(0, SHORT_NAME_LENGTH) + "…";
        }
    }

    /** Merges identical problems of several observers into one line. */
    private static List<String> merge(List<List<Problem>> problems, List<Observer> observers) {
        var names = new LinkedHashMap<Problem, List<String>>();
        for (int i = 0; i < observers.size(); i++) {
            for (var problem : problems.get(i)) {
                names.computeIfAbsent(problem, _ -> new ArrayList<>())
                        .add(observers.get(i).name());
            }
        }
        return names.entrySet().stream()
                .map(it -> it.getKey().of(it.getValue()))
                .toList();
    }

    /** What this observer does not see yet. */
    public List<String> missing(Observer observer) {
        return merge(List.of(problems(observer)), List.of(observer));
    }

    private List<Problem> problems(Observer observer) {
        var problems = new ArrayList<Problem>();
        for (var service : SERVICES) {
            try {
                var targets = observer.dns().targets(service, domain);
                if (targets.size() != expected) {
                    problems.add(wrongCount(service, targets));
                }
                targets.forEach(target -> resolve(observer, target, problems));
            } catch (DnsLookupException e) {
                problems.add(failed(observer, e));
            }
        }
        return problems.stream().distinct().toList();
    }

    private Problem wrongCount(String service, List<SrvTarget> targets) {
        var what = "%d of %d targets of _%s._tcp.%s".formatted(targets.size(), expected, service, domain);
        if (targets.size() > expected) {
            return new Problem(true, what + TOO_MANY, "");
        }
        var hosts = targets.stream().map(SrvTarget::host).sorted().toList();
        return new Problem(true, what, " (%s)".formatted(String.join(", ", hosts)));
    }

    private Problem failed(Observer observer, DnsLookupException e) {
        return new Problem(false, e.getMessage() + cacheHint(observer, e), "");
    }

    /**
     * A hint about negative caching: an early miss is repeated for a while after the record exists.
     */
    private String cacheHint(Observer observer, DnsLookupException failure) {
        return Optional.of(failure)
                .filter(DnsLookupException::missing)
                .flatMap(_ -> observer.dns().negativeTtl(domain))
                .map(time -> " (a miss may be cached for %d s)".formatted(time.toSeconds()))
                .orElse("");
    }

    private void resolve(Observer observer, SrvTarget target, List<Problem> problems) {
        try {
            observer.dns().addresses(target.host());
        } catch (DnsLookupException e) {
            problems.add(failed(observer, e));
        }
    }
}
