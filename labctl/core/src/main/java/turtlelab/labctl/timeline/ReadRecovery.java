package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * The rule for a process that reads keys repeatedly: it must be served again, and not go on getting old values.
 *
 * @param since the time at which the outage had taken hold
 */
record ReadRecovery(ProcessTraffic traffic, OutageSpan outage, String prefix, Duration since) {
    /** A client that takes three members in turn has then come to the isolated one. */
    private static final int ENOUGH_READS = 3;

    /** One that picks a member at random avoids it so often with a probability below one percent. */
    private static final int ENOUGH_SERIALIZABLE_READS = 12;

    /** By then a member without a leader has failed a linearizable read. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(8);

    OutageVerdict judge(Duration now) {
        var earlier = findEarlierReads();
        if (earlier.size() < 2 || hadStopped(earlier)) {
            return OutageVerdict.notTested(
                    outage, touched(), "it was not reading these keys repeatedly when the outage began");
        }
        if (outage.fault().to().isPresent()) {
            return OutageVerdict.notTested(outage, touched(), RequestRecovery.HEALED);
        }
        var reads = traffic.callsAfter(since).filter(this::isRead).toList();
        // The time until the outage is at least one interval between its reads.
        var patience = outage.from()
                .minus(earlier.getFirst().at())
                .plus(REQUEST_TIMEOUT)
                .multipliedBy(2);
        if (reads.isEmpty() || !reads.getLast().isAfter(now.minus(patience))) {
            var last = reads.isEmpty() ? earlier.getLast() : reads.getLast();
            return OutageVerdict.failed(outage, touched(), "it is no longer served")
                    .citing(Stream.concat(Stream.of(last), findFailures().stream())
                            .map(ClientCall::line));
        }
        var verdict = judgeValues(reads);
        var member = outage.target().member();
        if (verdict.result() != OutageVerdict.Result.RECOVERED || member.isEmpty()) {
            return verdict;
        }
        boolean isFinal = verdict.isFinal() && now.compareTo(since.plus(REQUEST_TIMEOUT)) >= 0;
        return !findFailures().isEmpty()
                        || earlier.stream().anyMatch(it -> it.node().equals(member))
                ? verdict.asFinal(isFinal)
                : OutageVerdict.notTested(outage, touched(), "it did not read these keys from " + member)
                        .asFinal(isFinal);
    }

    /** A few reads at the start are no habit that an outage could break. */
    private boolean hadStopped(List<ClientCall> earlier) {
        var last = earlier.getLast().at();
        return outage.from()
                        .minus(last)
                        .compareTo(last.minus(earlier.getFirst().at()).plusSeconds(1))
                > 0;
    }

    private List<ClientCall> findEarlierReads() {
        return traffic.calls().stream()
                .filter(it -> isRead(it) && !it.isAfter(outage.from()))
                .toList();
    }

    private OutageVerdict judgeValues(List<ClientCall> reads) {
        var stale = traffic.findStaleRead(it -> it.isAfter(since) && isRead(it));
        var fresh = reads.stream()
                .filter(it -> stale.isEmpty() || it.isAfter(stale.get().read().at()))
                .toList();
        int enough =
                reads.stream().anyMatch(it -> it.is(Kind.SERIALIZABLE_READ)) ? ENOUGH_SERIALIZABLE_READS : ENOUGH_READS;
        if (stale.isPresent() && fresh.size() < Math.min(enough, reads.size() - fresh.size() + ENOUGH_READS)) {
            return OutageVerdict.failed(
                            outage,
                            touched(),
                            "it goes on reading old values: " + stale.get().describe())
                    .citing(Stream.of(
                            stale.get().unseen().line(), stale.get().read().line()));
        }
        var member = outage.target().member();
        if (fresh.stream()
                .anyMatch(it -> it.is(Kind.SERIALIZABLE_READ) && it.node().equals(member))) {
            var reason = "it still reads from %s, but none of these keys has changed".formatted(member);
            return OutageVerdict.notTested(outage, touched(), reason).asFinal(false);
        }
        var reason = "it was served current values again";
        if (!findFailures().isEmpty()) {
            reason += ", although %s failed at %s"
                    .formatted(OutageTally.count(findFailures().size(), "request", "requests"), member);
        }
        return OutageVerdict.recovered(outage, touched(), reason).asFinal(fresh.size() >= enough);
    }

    private List<ClientCall> findFailures() {
        return traffic.callsAfter(outage.from(), Kind.FAILED)
                .filter(it -> it.node().equals(outage.target().member()))
                .toList();
    }

    private List<String> touched() {
        return findEarlierReads().reversed().stream()
                .map(it -> "read of " + it.event().keys().getFirst().describe())
                .distinct()
                .toList();
    }

    private boolean isRead(ClientCall call) {
        return call.is(Kind.READ, Kind.SERIALIZABLE_READ) && call.concerns(prefix);
    }
}
