package turtlelab.common.flags;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import turtlelab.common.text.GoText;

/**
 * One of etcd's {@code --feature-gates}.
 *
 * @param isBeta whether it is on by default
 * @param flag what it was called before etcd 3.6; empty if it is newer
 */
public record FeatureGate(String name, boolean isBeta, String flag) {
    private static final List<FeatureGate> ALL = List.of(
            new FeatureGate("InitialCorruptCheck", false, "experimental-initial-corrupt-check"),
            new FeatureGate("CompactHashCheck", false, "experimental-compact-hash-check-enabled"),
            new FeatureGate("LeaseCheckpoint", false, "experimental-enable-lease-checkpoint"),
            new FeatureGate("LeaseCheckpointPersist", false, "experimental-enable-lease-checkpoint-persist"),
            new FeatureGate("StopGRPCServiceOnDefrag", false, "experimental-stop-grpc-service-on-defrag"),
            new FeatureGate("TxnModeWriteWithSharedBuffer", true, "experimental-txn-mode-write-with-shared-buffer"),
            new FeatureGate("SetMemberLocalAddr", false, ""),
            new FeatureGate("FastLeaseKeepAlive", true, ""),
            new FeatureGate("PriorityRequest", false, ""));

    /**
     * Parses {@code A=true,B=false}. A named gate overrides {@code AllAlpha} and {@code AllBeta}.
     *
     * @throws IllegalArgumentException for an unknown gate or a missing value
     */
    public static Map<FeatureGate, Boolean> parse(String text) {
        var gates = new LinkedHashMap<FeatureGate, Boolean>();
        for (var pair :
                Stream.of(text.split(",", -1)).filter(it -> !it.isBlank()).toList()) {
            var parts = pair.strip().split(" *= *", 2);
            var name = parts[0];
            boolean value = GoText.parseBool(parts.length < 2 ? "" : parts[1])
                    .orElseThrow(() -> new IllegalArgumentException("write %s=true or %1$s=false".formatted(name)));
            if (name.matches("All(Alpha|Beta)")) {
                ALL.stream()
                        .filter(it -> it.isBeta == name.equals("AllBeta"))
                        .forEach(it -> gates.putIfAbsent(it, value));
            } else {
                gates.put(named(name), value);
            }
        }
        return gates;
    }

    private static FeatureGate named(String name) {
        return ALL.stream()
                .filter(it -> it.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unrecognized feature gate: %s; use one of %s"
                        .formatted(name, ALL.stream().map(FeatureGate::name).toList())));
    }
}
