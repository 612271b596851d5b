package turtlelab.labctl.lab.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.common.base.InParallel;
import turtlelab.common.client.KeyHash;
import turtlelab.common.client.PeerPortClient;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;

/** The part of the probe that fetches hashes which must be equal in a correct cluster, even while clients write. */
record HashProbe(LiveLab lab) {

    HashComparison fetch(LabStatus status) throws InterruptedException {
        var reports = HashComparison.comparable(status);
        if (reports.size() < 2) {
            return new HashComparison(Map.of());
        }
        var newest = fetch(reports, 0);
        if (newest.values().stream().map(KeyHash::revision).distinct().count() < 2 || areAtRest(reports)) {
            return new HashComparison(newest);
        }
        long common =
                newest.values().stream().mapToLong(KeyHash::revision).min().orElseThrow();
        return new HashComparison(fetch(reports, common));
    }

    /** Whether all members had applied the same entries before they were hashed, and have applied none since. */
    private boolean areAtRest(List<NodeReport> reports) throws InterruptedException {
        long index = reports.getFirst().status().orElseThrow().appliedIndex();
        var responses = new ArrayList<>(
                InParallel.map(reports, it -> lab.client(it.node()).status().toOptional()));
        reports.forEach(it -> responses.add(it.status()));
        // An etcd that tells no revision reports Raft's applied index, which can be ahead of its store.
        return responses.stream()
                .allMatch(it -> it.isPresent()
                        && it.get().revision() > 0
                        && it.get().appliedIndex() == index
                        && it.get().commitIndex() == index);
    }

    private Map<NodeSpec, KeyHash> fetch(List<NodeReport> reports, long revision) throws InterruptedException {
        var hashes = new ConcurrentHashMap<NodeSpec, KeyHash>();
        var timeout = lab.driver().requestTimeout().multipliedBy(3);
        InParallel.forEach(reports, report -> {
            var port = LabMembership.port(lab, report.node());
            new PeerPortClient(port.url(), timeout, port.tls())
                    .hashKeys(revision)
                    .ifPresent(it -> hashes.put(report.node(), it));
        });
        return hashes;
    }
}
