package turtlelab.classroom.incident.run;

import java.util.List;
import java.util.Optional;
import turtlelab.classroom.incident.RepairVerdict;
import turtlelab.classroom.incident.canary.OrderLog;
import turtlelab.classroom.incident.canary.ShopStore;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.NodeReport;

/** A probe that gathers the evidence for a {@link RepairVerdict} from the lab. */
record RepairProbe(LiveLab lab, OrderLog orderLog) {
    /** A source of the message of the first of the incident's own conditions that does not hold. */
    interface ConditionCheck {
        Optional<String> findProblem() throws InterruptedException;
    }

    RepairVerdict probe(ConditionCheck conditions) throws InterruptedException {
        var status = new ClusterProbe(lab).settle();
        var healthy = status.reports().stream()
                .filter(NodeReport::isHealthy)
                .map(NodeReport::node)
                .toList();
        if (healthy.stream().noneMatch(it -> new ShopStore(lab.client(it)).put("shop/open", "yes"))) {
            return RepairVerdict.NO_WRITES;
        }
        var service = new RepairVerdict.ServiceEvidence(
                conditions.findProblem(), status.isHealthy(), status.voters().count());
        return RepairVerdict.ofService(service).orElseGet(() -> RepairVerdict.ofOrders(readOrders(healthy)));
    }

    private List<RepairVerdict.OrderEvidence> readOrders(List<NodeSpec> nodes) {
        var acknowledged = orderLog.orders();
        return nodes.stream()
                .map(it ->
                        new RepairVerdict.OrderEvidence(it.name(), new ShopStore(lab.client(it)).missing(acknowledged)))
                .toList();
    }
}
