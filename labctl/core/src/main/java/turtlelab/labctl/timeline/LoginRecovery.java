package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** The rule for an invalid token: the process must log in again, and get back what it was refused. */
record LoginRecovery(ProcessTraffic traffic, OutageSpan outage) {
    /** A process in which one task is served while another is still refused never has such a pause. */
    private static final Duration WITHOUT_REFUSAL = Duration.ofSeconds(3);

    private static final List<String> TOUCHED = List.of("token");

    OutageVerdict judge(Duration now) {
        var refusals = traffic.callsAfter(outage.from(), Kind.TOKEN_REFUSED).toList();
        var login = traffic.callsAfter(outage.from(), Kind.LOGIN).findFirst();
        if (login.isEmpty()) {
            return refusals.isEmpty()
                    ? OutageVerdict.notTested(outage, TOUCHED, "it never presented its old token")
                            .asFinal(false)
                    : reject("it has not logged in since its token was refused", refusals);
        }
        var latest = refusals.isEmpty()
                ? login.get().at()
                : Collections.max(List.of(login.get().at(), refusals.getLast().at()));
        // A keepalive needs no token.
        var served = traffic.callsAfter(
                latest,
                Kind.READ,
                Kind.SERIALIZABLE_READ,
                Kind.WRITE,
                Kind.WATCH_CREATED,
                Kind.WATCH_EVENTS,
                Kind.LEASE_GRANTED);
        if (!refusals.isEmpty() && now.compareTo(refusals.getLast().at().plus(WITHOUT_REFUSAL)) < 0) {
            return reject("it has logged in, but its old token is still refused", refusals.reversed());
        }
        if (served.findAny().isEmpty()) {
            return refusals.isEmpty()
                    ? OutageVerdict.notTested(outage, TOUCHED, "it has sent no request since its new login")
                            .asFinal(false)
                    : reject("it has logged in, but has not been served since", refusals.reversed());
        }
        var unwatched = refusals.stream().filter(this::isLostWatch).toList();
        return unwatched.isEmpty()
                ? OutageVerdict.recovered(outage, TOUCHED, "it logged in again, and was served")
                : reject("it has logged in, but has not opened a refused watch again", unwatched);
    }

    private boolean isLostWatch(ClientCall refusal) {
        var keys = refusal.event().keys();
        return traffic.watchedRanges().stream()
                        .anyMatch(it -> keys.contains(it.keys())
                                && !it.nodesAt(outage.from()).isEmpty())
                && traffic.callsAfter(refusal.at(), Kind.WATCH_CREATED)
                        .noneMatch(it -> it.event().keys().equals(keys));
    }

    private OutageVerdict reject(String reason, List<ClientCall> refusals) {
        return OutageVerdict.failed(outage, TOUCHED, reason)
                .citing(refusals.stream().limit(3).map(ClientCall::line));
    }
}
