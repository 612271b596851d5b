package turtlelab.node.night.cluster;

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

/**
 * A comparison of the members' data that describes their differences.
 */
public final class Differences {
    private static final int MOST_TOLD = 12;
    private static final int PATIENCE_SECONDS = 60;

    private Differences() {}

    /**
 * Waits until all members hold the same data, as followers catch up and leases expire.
 * @throws Conviction if they still differ
 */
    public static Portrait common(List<Turtle> members)
            throws Conviction, IOException, InterruptedException {
        long from = System.nanoTime();
        while (true) {
            var portraits = new ArrayList<Portrait>();
            var differences = read(members, portraits);
            if (differences.isEmpty()) {
                return portraits.getFirst();
            }
            if (System.nanoTime() - from > TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS)) {
                throw Conviction.of(differences);
            }
            TimeUnit.MILLISECONDS.sleep(200);
        }
    }

    private static List<String> read(List<Turtle> members, List<Portrait> portraits)
            throws IOException, InterruptedException {
        for (var member : members) {
            try {
                portraits.add(Portrait.of(member));
            } catch (StatusRuntimeException e) {
                return List.of(member.name() + " cannot be read: " + e.getMessage());
            }
        }
        return between(portraits);
    }

    /**
 * Describes each difference; empty if all members agree.
 */
    static List<String> between(List<Portrait> portraits) {
        var told = new ArrayList<String>();
        var facts = new LinkedHashMap<String, Map<String, String>>();
        portraits.forEach(it -> facts.put(it.member(), facts(it)));
        var names = new LinkedHashSet<String>();
        facts.values().forEach(it -> names.addAll(it.keySet()));
        for (var name : names) {
            var versions = new LinkedHashMap<String, String>();
            facts.forEach((who, has) -> versions.put(who, has.getOrDefault(name, "nothing")));
            if (versions.values().stream().distinct().count() > 1) {
                told.add(name + inWords(versions));
            }
        }
        return told.size() <= MOST_TOLD ? told : shortened(told);
    }

    private static List<String> shortened(List<String> told) {
        var first = new ArrayList<>(told.subList(0, MOST_TOLD));
        first.add("and " + (told.size() - MOST_TOLD) + " more");
        return first;
    }

    /**
 * Groups the members that have the same value.
 */
    private static String inWords(Map<String, String> versions) {
        return versions.entrySet().stream()
                .collect(
                        Collectors.groupingBy(
                                Map.Entry::getValue,
                                LinkedHashMap::new,
                                Collectors.mapping(Map.Entry::getKey, Collectors.joining(" and "))))
                .entrySet()
                .stream()
                .map(it -> it.getValue() + ": " + it.getKey())
                .collect(Collectors.joining("\n    ", "\n    ", ""));
    }

    /** Old keys first: they are nearest to where the difference began. */
    private static Map<String, String> facts(Portrait portrait) {
        var facts = new LinkedHashMap<String, String>();
        facts.put("revision", "" + portrait.revision());
        facts.put("index of the v2 keys", "" + portrait.index());
        portrait.keys().entrySet().stream()
                .sorted(Comparator.comparingLong(it -> it.getValue().modified()))
                .forEach(it -> facts.put("key " + it.getKey(), it.getValue().toString()));
        facts.putAll(portrait.rest());
        return facts;
    }
}
