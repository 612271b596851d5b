package turtlelab.classroom.lesson.check;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.RangeQuery;
import turtlelab.common.client.RemoteKeySpace;

/** The checks of keys, leases, alarms and permissions. */
final class StoreChecks {

    private static final String NONE = "none";
    private static final int MAX_LEASES = 20;

    private StoreChecks() {}

    /** Beside a request or write, that must name the key; alone, it must exist. */
    static CheckResult testKey(CheckContext context, String key) {
        if (context.has(CheckKeyword.REQUEST)) {
            return CheckResult.of(context.request().covers(key));
        }
        boolean holds = context.has(CheckKeyword.WRITE)
                ? context.command().words().contains(key)
                : context.has(CheckKeyword.VALUE) || context.lab().keys().containsKey(key);
        return new CheckResult(holds, describeKey(context.lab(), key));
    }

    /** Without a leader, a key is not known to be absent. */
    static CheckResult testValue(CheckContext context, String value) {
        var key = context.expand(CheckKeyword.KEY);
        var stored = context.lab().keys().get(key);
        boolean holds = stored == null
                ? value.equals(NONE) && !context.lab().leader().isEmpty()
                : !value.equals(NONE) && ClauseSyntax.orNot(value, stored::equals);
        return new CheckResult(holds, describeKey(context.lab(), key));
    }

    /** The value may be binary, so the feedback does not quote it. */
    static CheckResult testContains(CheckContext context, String text) {
        var stored = context.lab().keys().get(context.expand(CheckKeyword.KEY));
        return CheckResult.of(stored != null && ClauseSyntax.orNot(text, stored::contains));
    }

    private static String describeKey(ObservedLab lab, String key) {
        var value = lab.keys().get(key);
        return key + (value == null ? " was not found" : " is " + CheckResult.quote(value));
    }

    static CheckResult testPrevious(CheckContext context, String value) {
        return CheckResult.ofFact(
                "previous value",
                context.lab().fact(LabFact.PREVIOUS, context.beside(CheckKeyword.KEY)),
                value::equals);
    }

    static Map<String, ?> measurePrevious(LabReader lab, Function<CheckKeyword, List<String>> values) {
        var facts = new HashMap<String, String>();
        for (var key : values.apply(CheckKeyword.KEY)) {
            var current = lab.read(RangeQuery.of(key)).flatMap(RemoteKeySpace.Items::first);
            current.flatMap(it -> lab.read(RangeQuery.of(key).at(it.modified() - 1)))
                    .flatMap(RemoteKeySpace.Items::first)
                    .ifPresent(it -> {
                        facts.put(LabFact.PREVIOUS.key(key), ObservedLab.shorten(it.value()));
                        facts.put(LabFact.PREVIOUS_REVISION.key(key), String.valueOf(it.modified()));
                    });
        }
        return facts;
    }

    /** Revisions give the order of two writes even if no observation was made between them. */
    static CheckResult testWrittenSince(CheckContext context, String other) {
        var key = context.beside(CheckKeyword.KEY);
        boolean isOfPrevious = context.has(CheckKeyword.PREVIOUS);
        long written = context.lab().number(isOfPrevious ? LabFact.PREVIOUS_REVISION : LabFact.MOD_REVISION, key);
        long since = context.lab().number(LabFact.MOD_REVISION, other);
        if (written <= 0 || since <= 0) {
            return CheckResult.of(false);
        }
        var subject = isOfPrevious ? "the previous value of " + key : key;
        return new CheckResult(
                written >= since,
                "%s was written at revision %d, and %s at %d".formatted(subject, written, other, since));
    }

    static Map<String, ?> measureRevisions(LabReader lab, Function<CheckKeyword, List<String>> values) {
        var facts = new HashMap<String, Long>();
        for (var key : values.apply(CheckKeyword.WRITTEN_SINCE)) {
            // A key that the lesson names has its revision already, from the same read as its value.
            if (!values.apply(CheckKeyword.KEY).contains(key)) {
                lab.read(RangeQuery.of(key))
                        .flatMap(RemoteKeySpace.Items::first)
                        .ifPresent(it -> facts.put(LabFact.MOD_REVISION.key(key), it.modified()));
            }
        }
        return facts;
    }

    /** Tests the store of the named node, or else of every running node. */
    static CheckResult testLocalValue(CheckContext context, String value) {
        var key = context.beside(CheckKeyword.KEY);
        var nodes = context.clauses()
                .get(CheckKeyword.NODE)
                .map(List::of)
                .orElse(context.lab().names(ObservedLab.Node::runs));
        for (var node : nodes) {
            var stored = context.lab().fact(LabFact.LOCAL_VALUE, node, key);
            if (stored.isEmpty() || !ClauseSyntax.orNot(value, stored.get()::equals)) {
                return new CheckResult(
                        false,
                        "%s has %s"
                                .formatted(node, stored.map(CheckResult::quote).orElse("returned no value")));
            }
        }
        return CheckResult.of(!nodes.isEmpty());
    }

    static Map<String, ?> measureLocalValues(LabReader lab, Function<CheckKeyword, List<String>> values) {
        var facts = new HashMap<String, String>();
        for (var node : lab.nodes()) {
            for (var key : values.apply(CheckKeyword.KEY)) {
                lab.readAt(node, RangeQuery.of(key))
                        .flatMap(RemoteKeySpace.Items::first)
                        .ifPresent(
                                it -> facts.put(LabFact.LOCAL_VALUE.key(node, key), ObservedLab.shorten(it.value())));
            }
        }
        return facts;
    }

    static CheckResult testLeased(CheckContext context, String value) {
        return CheckResult.ofFact(
                "has a lease", context.lab().fact(LabFact.LEASED, context.beside(CheckKeyword.KEY)), value::equals);
    }

    /** Finds the lease with the longest remaining TTL, and its ID as etcdctl prints it. */
    static Map<String, ?> measureLeases(LabReader lab, Function<CheckKeyword, List<String>> values) {
        if (lab.leader().isEmpty()) {
            return Map.of();
        }
        var keys = lab.client(lab.leader().get()).keys();
        var remaining = new HashMap<Long, Long>();
        try {
            for (long lease : keys.leases().stream().limit(MAX_LEASES).toList()) {
                remaining.put(lease, keys.timeToLive(lease));
            }
        } catch (IOException | GatewayException _) {
            return Map.of();
        }
        return LabFact.LEASE.of(remaining.keySet().stream()
                .max(Comparator.comparing(remaining::get))
                .map("%016x"::formatted));
    }

    static CheckResult testPrefix(CheckContext context, String prefix) {
        return CheckResult.ofNumber(
                "keys under " + prefix,
                context.lab().fact(LabFact.KEY_COUNT, prefix),
                context.beside(CheckKeyword.AMOUNT));
    }

    static Map<String, ?> measurePrefixes(LabReader lab, Function<CheckKeyword, List<String>> values) {
        var facts = new HashMap<String, Long>();
        for (var prefix : values.apply(CheckKeyword.PREFIX)) {
            lab.read(RangeQuery.ofPrefix(prefix).countOnly())
                    .ifPresent(it -> facts.put(LabFact.KEY_COUNT.key(prefix), it.count()));
        }
        return facts;
    }

    static CheckResult testRevision(CheckContext context, String amount) {
        return CheckResult.ofNumber("revision", context.lab().fact(LabFact.REVISION), amount);
    }

    static CheckResult testAlarm(CheckContext context, String value) {
        return CheckResult.ofFact("alarm", context.lab().fact(LabFact.ALARM), value::equals);
    }

    static CheckResult testWriteTime(CheckContext context, String amount) {
        long millis = context.lab().writeMillis();
        return millis < 0
                ? new CheckResult(false, "a test write failed")
                : new CheckResult(Amount.parse(amount).matches(millis), "a test write took " + millis + " ms");
    }

    /** The check that an access is {@code allowed}, or {@code denied}. */
    static CheckDefinition access(String outcome) {
        return CheckDefinition.state(
                        ClauseSyntax.ACCESS,
                        (context, access) ->
                                CheckResult.ofFact(access, context.lab().fact(LabFact.ACCESS, access), outcome::equals))
                .measuredBy((lab, values) -> {
                    var facts = new HashMap<String, String>();
                    for (var access : values.apply(CheckKeyword.parse(outcome).orElseThrow())) {
                        lab.leader().ifPresent(it -> facts.put(LabFact.ACCESS.key(access), lab.tryAccess(it, access)));
                    }
                    return facts;
                });
    }
}
