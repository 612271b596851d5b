package turtlelab.classroom.lesson.check;

import static turtlelab.classroom.lesson.check.CheckDefinition.argument;
import static turtlelab.classroom.lesson.check.CheckDefinition.event;
import static turtlelab.classroom.lesson.check.CheckDefinition.state;
import static turtlelab.classroom.lesson.check.EventChecks.silently;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The table of lesson checks: for each keyword its syntax, probe, test and text. */
public enum CheckKeyword {
    LEADER(state(ClauseSyntax.LEADER, ClusterChecks::testLeader)),
    TERM(state(ClauseSyntax.TERM, ClusterChecks::testTerm)),
    MEMBERS(state(ClauseSyntax.AMOUNT, ClusterChecks.countMembers(_ -> true))),
    VOTERS(state(ClauseSyntax.AMOUNT, ClusterChecks.countMembers(it -> !it.learner()))),
    LEARNERS(state(ClauseSyntax.AMOUNT, ClusterChecks.countMembers(ObservedLab.Member::learner))),
    RUNNING(state(ClauseSyntax.AMOUNT, ClusterChecks::testRunning)),
    HEALTHY(state(ClauseSyntax.AMOUNT, ClusterChecks::testHealthy)),
    VOTING(state(ClauseSyntax.AMOUNT, ClusterChecks::testVoting)),
    CLUSTERS(state(ClauseSyntax.AMOUNT, ClusterChecks::testClusters)),
    LOGS(state(ClauseSyntax.EQUAL, ClusterChecks::testLogs)),
    FAULT(state(ClauseSyntax.TEXT, ClusterChecks::testFault)),
    FAULTS(state(ClauseSyntax.AMOUNT, ClusterChecks::testFaults)),
    WHILE(state(ClauseSyntax.TEXT, ClusterChecks::testFault)),
    NODE(state(ClauseSyntax.NODE, ClusterChecks::testNode)
            .beside("is", "term", "logged", "metric", "role", "entry", "held", "newer-than", "local-value")),
    IS(state(ClauseSyntax.NODE_STATE, ClusterChecks::testIs).beside("node")),
    KEY(state(ClauseSyntax.TEXT, StoreChecks::testKey)),
    VALUE(state(ClauseSyntax.TEXT, StoreChecks::testValue).beside("key")),
    CONTAINS(state(ClauseSyntax.TEXT, StoreChecks::testContains).beside("key")),
    WRITE_MS(state(ClauseSyntax.AMOUNT, StoreChecks::testWriteTime)),
    PREVIOUS(state(ClauseSyntax.TEXT, StoreChecks::testPrevious)
            .measuredBy(StoreChecks::measurePrevious)
            .beside("key")),
    WRITTEN_SINCE(state(ClauseSyntax.TEXT, StoreChecks::testWrittenSince)
            .measuredBy(StoreChecks::measureRevisions)
            .beside("key")),
    LOCAL_VALUE(state(ClauseSyntax.TEXT, StoreChecks::testLocalValue)
            .measuredBy(StoreChecks::measureLocalValues)
            .beside("key")),
    LEASED(state(ClauseSyntax.BOOLEAN, StoreChecks::testLeased)
            .measuredBy(StoreChecks::measureLeases)
            .beside("key")),
    PREFIX(state(ClauseSyntax.TEXT, StoreChecks::testPrefix)
            .measuredBy(StoreChecks::measurePrefixes)
            .beside("amount")),
    REVISION(state(ClauseSyntax.AMOUNT, StoreChecks::testRevision)),
    COMPACTED(ExpiryChecks.COMPACTED),
    V2_TTL(ExpiryChecks.V2_TTL),
    DEFRAGMENTED(MetricCheck.DEFRAGMENTED),
    RESTARTED(state(ClauseSyntax.AMOUNT, ClusterChecks::testRestarted)),
    CUT_LINKS(state(ClauseSyntax.AMOUNT, ClusterChecks::testCutLinks)),
    SLOW_DISKS(state(ClauseSyntax.AMOUNT, ClusterChecks::testSlowDisks)),
    SKEWED_CLOCKS(state(ClauseSyntax.AMOUNT, ClusterChecks::testSkewedClocks)),
    VERSION(state(ClauseSyntax.TEXT, ClusterChecks::testVersion).beside("amount")),
    METRIC(MetricCheck.DEFINITION),
    AMOUNT(argument(ClauseSyntax.AMOUNT).beside("metric", "prefix", "version", "v2-ttl")),
    ALARM(state(ClauseSyntax.ALARM, StoreChecks::testAlarm)),
    ALLOWED(StoreChecks.access("allowed")),
    DENIED(StoreChecks.access("denied")),
    SNAPSHOTS(EnvironmentChecks.SNAPSHOTS),
    CERTIFICATE_DAYS(EnvironmentChecks.CERTIFICATE_DAYS),
    CONFIGMAP(EnvironmentChecks.CONFIGMAP),
    INCIDENT(EnvironmentChecks.INCIDENT),
    ORDER_MS(ShopChecks.ORDER_MS),
    MISSING_ORDERS(ShopChecks.MISSING_ORDERS),
    PRICE(ShopChecks.PRICE),
    TIME(state(ClauseSyntax.TIME, (it, value) -> it.raft().time(value))),
    ROLE(state(ClauseSyntax.ROLE, (it, value) -> it.raft().role(value)).beside("node")),
    ENTRY(argument(ClauseSyntax.TEXT).beside("replicas", "committed", "in-transit")),
    REPLICAS(
            state(ClauseSyntax.AMOUNT, (it, value) -> it.raft().replicas(value)).beside("entry")),
    COMMITTED(state(ClauseSyntax.AMOUNT, (it, value) -> it.raft().committed(value))
            .beside("entry")),
    IN_TRANSIT(state(ClauseSyntax.AMOUNT, (it, value) -> it.raft().inTransit(value))
            .beside("entry")),
    NEWER_THAN(state(ClauseSyntax.OTHER_NODE, (it, value) -> it.raft().newerThan(value))
            .beside("node")),
    DEPOSED(state(ClauseSyntax.NODE, (it, value) -> it.raft().deposed(value))),
    HELD(state(ClauseSyntax.MESSAGE_KIND, (it, value) -> it.raft().held(value))),
    VIOLATED(state(
            ClauseSyntax.PROPERTY,
            (it, value) -> CheckResult.of(
                    new SafetyChecker(it.history()).findViolation(value).isPresent()))),
    LOGGED(event(ClauseSyntax.TEXT, EventChecks::testLogged).beside("node")),
    ANSWERED(event(ClauseSyntax.TEXT, EventChecks::testAnswered)),
    REQUEST(event(ClauseSyntax.REQUEST, EventChecks::testRequest)),
    RESULT(event(ClauseSyntax.OUTCOME, silently(EventChecks::hasResult)).beside("request")),
    GUARD(event(ClauseSyntax.TEXT, silently(EventChecks::hasGuard)).beside("request")),
    RAN(event(ClauseSyntax.TEXT, silently(EventChecks::hasRun))),
    SHORTCUT(event(ClauseSyntax.USED, silently(EventChecks::isShortcut))),
    EXIT(event(ClauseSyntax.AMOUNT, silently(EventChecks::hasExitCode)).beside("ran", "write", "read")),
    SAID(event(ClauseSyntax.TEXT, silently(EventChecks::hasSaid)).beside("ran", "write", "read")),
    WRITE(event(ClauseSyntax.OUTCOME, silently(EventChecks::hasWritten))),
    READ(event(ClauseSyntax.TEXT, silently(EventChecks::hasRead))),
    ANSWER(event(ClauseSyntax.TEXT, silently(EventChecks::hasReturned)).beside("read")),
    SERIALIZABLE(
            event(ClauseSyntax.BOOLEAN, silently(EventChecks::isSerializable)).beside("request", "read")),
    AT(event(ClauseSyntax.ENDPOINT, silently(EventChecks::wasAt)).beside("request", "ran", "write", "read"));

    private final CheckDefinition definition;

    CheckKeyword(CheckDefinition definition) {
        this.definition = definition;
    }

    /** Looks up a keyword by its spelling. */
    public static Optional<CheckKeyword> parse(String text) {
        return Stream.of(values()).filter(it -> it.toString().equals(text)).findFirst();
    }

    /** Returns the expected syntax if the value is invalid. */
    public Optional<String> validate(String value) {
        return definition.syntax().validate(value);
    }

    /** Whether it can hold only for an observation of an event, such as a request. */
    public boolean needsEvent() {
        return definition.needsEvent();
    }

    /** Returns the keywords of which one must accompany it; empty if it can be used alone. */
    public List<CheckKeyword> companions() {
        return definition.companions().stream()
                .map(it -> parse(it).orElseThrow())
                .toList();
    }

    /** Runs the probes of the keywords for which a lesson has values, and returns their facts. */
    public static Map<String, String> measureAll(LabReader lab, Function<CheckKeyword, List<String>> values) {
        var facts = new TreeMap<String, String>();
        for (var keyword : values()) {
            if (!values.apply(keyword).isEmpty()) {
                keyword.definition.probe().measure(lab, values).forEach((key, it) -> facts.put(key, it.toString()));
            }
        }
        return facts;
    }

    CheckResult test(CheckContext context, String value) {
        return definition.test().apply(context, value);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
