package turtlelab.labctl.timeline;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;
import turtlelab.labctl.fault.traffic.WriteDigest;

/**
 * The rule for a lost response: the process must not apply its change twice. A retry often looks like the next change,
 * and then the verdict is unknown.
 */
record WriteRecovery(ProcessTraffic traffic, OutageSpan outage) {
    /** So many different values show that the process does not always write the same one. */
    private static final int MIN_EARLIER_VALUES = 2;

    OutageVerdict judge() {
        var requests = new RequestRecovery(traffic, outage);
        var served = requests.judgeLostResponse();
        var lost = requests.findFirstDuring(Kind.RESPONSE_LOST);
        if (lost.isEmpty() || served.result() != OutageVerdict.Result.RECOVERED) {
            return served;
        }
        return new Comparison(traffic, outage, lost.get(), served.touched()).judge();
    }

    /** A comparison of the write whose response was lost with the writes of the same kind before and after it. */
    private record Comparison(ProcessTraffic traffic, OutageSpan outage, ClientCall lost, List<String> touched) {
        OutageVerdict judge() {
            if (lost.event().write().form() == WriteDigest.Form.NONE) {
                return doubt("labctl does not compare the writes of the v2 API");
            }
            var later = traffic.callsAfter(lost.at(), Kind.WRITE)
                    .filter(this::isSimilar)
                    .toList();
            var copy = later.stream()
                    .filter(it -> !hasSameKeys(it) && hasSameValues(it))
                    .findFirst();
            if (copy.isPresent() && hasUniqueValues()) {
                return OutageVerdict.failed(outage, touched, "it wrote the same value again under another key")
                        .asFinal(true)
                        .citing(Stream.of(lost.line(), copy.get().line()));
            }
            if (later.isEmpty()) {
                return accept("it has not written there again").asFinal(false);
            }
            var next = later.stream().filter(this::hasSameKeys).findFirst();
            if (next.isEmpty()) {
                // Its retry may still come, after other writes.
                return doubt("it went on with other keys, which may be a retry or its next change")
                        .asFinal(false);
            }
            return judgeNext(next.get());
        }

        private OutageVerdict judgeNext(ClientCall next) {
            if (hasSameValues(next)) {
                return accept("it wrote the same again, which changes nothing");
            }
            var between = traffic.callsAfter(lost.at())
                    .filter(it -> it.at().compareTo(next.at()) < 0)
                    .toList();
            var retry = between.stream()
                    .filter(it -> it.is(Kind.READ)
                            && it.event().write().equals(lost.event().write()))
                    .findFirst();
            if (retry.isPresent() && isAtUsualPace(retry.get(), next)) {
                return accept(
                        "its retry had the first comparison and changed nothing, and it went on at its usual pace");
            }
            if (between.stream().anyMatch(this::showsKeys)) {
                return doubt(
                        "it read its own write and changed the key again, which may be a retry or its next change");
            }
            return accept("its next write replaced the value without reading it");
        }

        /** A loop that takes its own write for a conflict tries again at once, and so applies the change twice. */
        private boolean isAtUsualPace(ClientCall retry, ClientCall next) {
            var earlier = findEarlier().filter(this::hasSameKeys).toList();
            if (earlier.isEmpty()) {
                return false;
            }
            var usual = lost.at().minus(earlier.getFirst().at()).dividedBy(earlier.size());
            return next.isAfter(retry.at().plus(usual.dividedBy(2)));
        }

        /** Earlier writes have to show that equal values are not simply what this process writes. */
        private boolean hasUniqueValues() {
            var values = Stream.concat(findEarlier(), Stream.of(lost))
                    .map(it -> it.event().write().values())
                    .toList();
            return values.size() > MIN_EARLIER_VALUES
                    && Set.copyOf(values).size() == values.size()
                    && !values.contains(0L);
        }

        private Stream<ClientCall> findEarlier() {
            return traffic.calls().stream().filter(it -> it.is(Kind.WRITE) && !it.isAfter(lost.at()) && isSimilar(it));
        }

        private boolean isSimilar(ClientCall write) {
            return !Collections.disjoint(findFolders(write), findFolders(lost));
        }

        private static List<String> findFolders(ClientCall write) {
            return write.event().keys().stream().map(KeyPrefixes::findStable).toList();
        }

        private boolean hasSameKeys(ClientCall write) {
            return write.event().keys().equals(lost.event().keys());
        }

        private boolean hasSameValues(ClientCall write) {
            return write.event().write().values() == lost.event().write().values();
        }

        private boolean showsKeys(ClientCall call) {
            return call.is(Kind.READ, Kind.SERIALIZABLE_READ, Kind.WATCH_EVENTS)
                    && lost.event().keys().stream().anyMatch(it -> call.event().covers(it.commonPrefix()));
        }

        private OutageVerdict accept(String reason) {
            return OutageVerdict.recovered(outage, touched, reason);
        }

        private OutageVerdict doubt(String reason) {
            return OutageVerdict.unknown(outage, touched, reason);
        }
    }
}
