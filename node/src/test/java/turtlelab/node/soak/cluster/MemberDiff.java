package turtlelab.node.soak.cluster;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import turtlelab.common.base.TestTimeouts;

/** A comparison of the members' data that describes their differences. */
public final class MemberDiff {
    private static final int MAX_REPORTED = 12;
    private static final int TIMEOUT_SECONDS = TestTimeouts.seconds(60);

    private MemberDiff() {}

    /**
     * Waits until all members hold the same data, as followers catch up and leases expire.
     *
     * @throws SoakViolationException if they still differ
     */
    public static MemberDump common(List<SoakMember> members)
            throws SoakViolationException, IOException, InterruptedException {
        long from = System.nanoTime();
        while (true) {
            var dumps = new ArrayList<MemberDump>();
            var differences = read(members, dumps);
            if (differences.isEmpty()) {
                return dumps.getFirst();
            }
            if (System.nanoTime() - from > TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS)) {
                throw SoakViolationException.of(differences);
            }
            TimeUnit.MILLISECONDS.sleep(200);
        }
    }

    private static List<String> read(List<SoakMember> members, List<MemberDump> dumps)
            throws IOException, InterruptedException {
        for (var member : members) {
            try {
                dumps.add(MemberDump.of(member));
            } catch (StatusRuntimeException e) {
                return List.of(member.name() + " cannot be read: " + e.getMessage());
            }
        }
        return between(dumps);
    }

    /** Describes each difference; empty if all members agree. */
    static List<String> between(List<MemberDump> dumps) {
        var lines = new ArrayList<String>();
        var facts = new LinkedHashMap<String, Map<String, String>>();
        dumps.forEach(it -> facts.put(it.member(), facts(it)));
        var names = new LinkedHashSet<String>();
        facts.values().forEach(it -> names.addAll(it.keySet()));
        for (var name : names) {
            var versions = new LinkedHashMap<String, String>();
            facts.forEach((who, has) -> versions.put(who, has.getOrDefault(name, "nothing")));
            if (versions.values().stream().distinct().count() > 1) {
                lines.add(name + describe(versions));
            }
        }
        return lines.size() <= MAX_REPORTED ? lines : shortened(lines);
    }

    private static List<String> shortened(List<String> lines) {
        var first = new ArrayList<>(lines.subList(0, MAX_REPORTED));
        first.add("and " + (lines.size() - MAX_REPORTED) + " more");
        return first;
    }

    /** Groups the members that have the same value. */
    private static String describe(Map<String, String> versions) {
        return versions.entrySet().stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getValue,
                        LinkedHashMap::new,
                        Collectors.mapping(Map.Entry::getKey, Collectors.joining(" and "))))
                .entrySet()
                .stream()
                .map(it -> it.getValue() + ": " + it.getKey())
                .collect(Collectors.joining("\n    ", "\n    ", ""));
    }

    /** Old keys first: they are nearest to where the difference began. */
    private static Map<String, String> facts(MemberDump dump) {
        var facts = new LinkedHashMap<String, String>();
        facts.put("revision", "" + dump.revision());
        facts.put("index of the v2 keys", "" + dump.index());
        dump.keys().entrySet().stream()
                .sorted(Comparator.comparingLong(it -> it.getValue().modified()))
                .forEach(it -> facts.put("key " + it.getKey(), it.getValue().toString()));
        facts.putAll(dump.rest());
        return facts;
    }
}
