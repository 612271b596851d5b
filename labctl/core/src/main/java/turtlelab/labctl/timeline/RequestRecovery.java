package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** The rules for an outage that touches requests or a token: the process must be served again. */
record RequestRecovery(ProcessTraffic traffic, OutageSpan outage) {
    static final String HEALED = "the outage was healed first: check the process before healing";

    OutageVerdict judgeIsolation() {
        var member = outage.target().member();
        var touched = List.of("requests to " + member);
        var failure = traffic.callsAfter(outage.from(), Kind.FAILED)
                .filter(it -> it.node().equals(member) && outage.includes(it.at()))
                .findFirst();
        if (failure.isEmpty()) {
            var reason = "it had no watch on %s, and none of its requests failed there".formatted(member);
            return OutageVerdict.notTested(outage, List.of(), reason)
                    .asFinal(outage.fault().to().isPresent());
        }
        var served = traffic.callsAfter(failure.get().at())
                .filter(it -> it.isServed() && !it.node().equals(member));
        return judgeWhileInForce(served.findFirst(), touched, "no other member has served it since a request failed");
    }

    /** A stale read counts whatever else the process has recovered, since it has acted on old data. */
    Optional<OutageVerdict> findStaleRead() {
        var member = outage.target().member();
        return traffic.findStaleRead(it -> it.node().equals(member) && outage.includes(it.at()))
                .map(it -> OutageVerdict.failed(
                                outage, List.of("reads from " + member), "it got a stale read: " + it.describe())
                        .asFinal(true));
    }

    OutageVerdict judgeSilence() {
        var silence = findFirstDuring(Kind.CONNECTION_SILENCED);
        if (silence.isEmpty()) {
            return OutageVerdict.notTested(outage, List.of(), "it had no open connection");
        }
        var served = traffic.callsAfter(silence.get().at())
                .filter(it -> (it.isServed() && !it.is(Kind.WATCH_EVENTS)) || it.is(Kind.SERIALIZABLE_READ))
                .findFirst();
        if (served.isEmpty()
                && traffic.callsAfter(silence.get().at(), Kind.WATCH_CREATED)
                        .findAny()
                        .isPresent()) {
            return OutageVerdict.notTested(outage, List.of(), "it opened its watch only afterwards: wait for it first");
        }
        if (served.isEmpty() && !hasRepeatedRequests()) {
            var reason = "it repeats no request, so it may not have used its connections since";
            return OutageVerdict.notTested(outage, List.of(), reason).asFinal(false);
        }
        return judgeWhileInForce(
                served, List.of("connections"), "no member has served it since. " + WatchRecovery.KEEPALIVE_NOTE);
    }

    /** A silent connection hides its requests, so only the earlier ones show that the process is not simply idle. */
    private boolean hasRepeatedRequests() {
        var seen = new HashSet<List<Object>>();
        return traffic.calls().stream()
                .filter(it -> it.isServed() || it.is(Kind.SERIALIZABLE_READ))
                .anyMatch(it -> !seen.add(List.of(it.event().kind(), it.event().keys())));
    }

    private OutageVerdict judgeWhileInForce(Optional<ClientCall> served, List<String> touched, String failure) {
        if (served.isPresent() && outage.includes(served.get().at())) {
            return OutageVerdict.recovered(outage, touched, served.get().node() + " served it again");
        }
        return outage.fault().to().isPresent()
                ? OutageVerdict.notTested(outage, touched, HEALED)
                : OutageVerdict.failed(outage, touched, failure);
    }

    OutageVerdict judgeLostResponse() {
        var lost = findFirstDuring(Kind.RESPONSE_LOST);
        if (lost.isEmpty()) {
            return OutageVerdict.notTested(outage, List.of(), "it wrote no key meanwhile");
        }
        var touched = lost.get().event().keys().stream()
                .map(it -> "write to " + it.describe())
                .toList();
        if (traffic.callsAfter(lost.get().at(), Kind.READ, Kind.WRITE).findAny().isEmpty()) {
            return OutageVerdict.failed(outage, touched, "it has neither read nor written a key since")
                    .citing(Stream.concat(
                                    Stream.of(lost.get()),
                                    traffic.callsAfter(lost.get().at()))
                            .map(ClientCall::line));
        }
        return OutageVerdict.recovered(
                outage, touched, "it was served again, which does not show whether it applied the change twice");
    }

    /** Refusals after the given time are left out, since the login that follows them may still be on its way. */
    OutageVerdict judgeToken(Duration until) {
        var refusals = traffic.callsAfter(outage.from(), Kind.TOKEN_REFUSED).toList();
        if (refusals.isEmpty()) {
            return OutageVerdict.notTested(outage, List.of(), "it never presented its old token")
                    .asFinal(false);
        }
        var refusal = refusals.stream().filter(it -> !it.isAfter(until)).reduce(refusals.getFirst(), (_, it) -> it);
        return traffic.callsAfter(refusal.at(), Kind.LOGIN).findAny().isPresent()
                ? OutageVerdict.recovered(outage, List.of("token"), "it logged in again after the refusal")
                : OutageVerdict.failed(outage, List.of("token"), "it has not logged in since the refusal");
    }

    Optional<ClientCall> findFirstDuring(Kind kind) {
        return traffic.calls().stream()
                .filter(it -> it.is(kind) && outage.mayInclude(it.at()))
                .findFirst();
    }
}
