package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The checks of what lies outside the nodes: snapshots, certificates, Kubernetes and the incident.
 */
final class EnvironmentChecks {

    static final CheckDefinition SNAPSHOTS =
            number("complete snapshots", LabFact.SNAPSHOTS, lab -> Optional.of(lab.countSnapshots()));

    static final CheckDefinition CERTIFICATE_DAYS =
            number("days left on the worst certificate", LabFact.CERTIFICATE_DAYS, LabReader::certificateDays);

    static final CheckDefinition CONFIGMAP = CheckDefinition.state(ClauseSyntax.TEXT, EnvironmentChecks::testConfigMap)
            .measuredBy((lab, _) -> LabFact.CONFIG_MAPS.of(lab.configMaps().map(it -> String.join(" ", it))));

    static final CheckDefinition INCIDENT = CheckDefinition.state(
                    ClauseSyntax.INCIDENT, EnvironmentChecks::testIncident)
            .measuredBy((lab, _) -> Map.of(LabFact.INCIDENT.key(), lab.incidentState()));

    private EnvironmentChecks() {}

    static CheckDefinition number(String label, LabFact fact, Function<LabReader, Optional<Long>> probe) {
        return CheckDefinition.state(
                        ClauseSyntax.AMOUNT,
                        (context, amount) ->
                                CheckResult.ofNumber(label, context.lab().fact(fact), amount))
                .measuredBy((lab, _) -> fact.of(probe.apply(lab)));
    }

    private static CheckResult testConfigMap(CheckContext context, String value) {
        return CheckResult.ofFact(
                "cached config maps",
                context.lab().fact(LabFact.CONFIG_MAPS),
                it -> ClauseSyntax.orNot(value, List.of(it.split(" ", -1))::contains));
    }

    private static CheckResult testIncident(CheckContext context, String value) {
        return CheckResult.ofFact("incident", context.lab().fact(LabFact.INCIDENT), value::equals);
    }
}
