package turtlelab.node.stress.search;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import turtlelab.api.AuthenticateRequest;
import turtlelab.api.CampaignRequest;
import turtlelab.api.LeaseGrantRequest;
import turtlelab.api.LockRequest;
import turtlelab.api.MemberListRequest;
import turtlelab.api.RangeRequest;
import turtlelab.api.StatusRequest;
import turtlelab.api.WatchRequest;

/** A method of the v3 API, as its schema defines it. */
record ApiMethod(MethodDescriptor descriptor) {
    static final List<ApiMethod> ALL = Stream.of(
                    RangeRequest.getDescriptor(),
                    WatchRequest.getDescriptor(),
                    LeaseGrantRequest.getDescriptor(),
                    LockRequest.getDescriptor(),
                    CampaignRequest.getDescriptor(),
                    StatusRequest.getDescriptor(),
                    MemberListRequest.getDescriptor(),
                    AuthenticateRequest.getDescriptor())
            .flatMap(it -> it.getFile().getServices().stream())
            .flatMap(it -> it.getMethods().stream())
            .map(ApiMethod::new)
            .toList();

    /** The gateway's paths that do not follow from the names of the service and the method. */
    private static final Map<String, String> IRREGULAR_PATHS = Map.of(
            "Compact",
            "compaction",
            "Authenticate",
            "authenticate",
            "MoveLeader",
            "transfer-leadership",
            "UserChangePassword",
            "user/changepw",
            "UserGrantRole",
            "user/grant",
            "UserRevokeRole",
            "user/revoke",
            "RoleGrantPermission",
            "role/grant",
            "RoleRevokePermission",
            "role/revoke");

    static ApiMethod named(String name) {
        return ALL.stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
    }

    /** Picks a method. Those with many options, and streams, have more ways to use memory and come more often. */
    static ApiMethod pick(Random random) {
        var weighted = new ArrayList<ApiMethod>();
        for (var method : ALL) {
            int weight = 1 + countFields(method.descriptor.getInputType(), 2);
            weighted.addAll(Collections.nCopies(method.mayStayOpen() ? 6 * weight : weight, method));
        }
        return weighted.get(random.nextInt(weighted.size()));
    }

    private static int countFields(Descriptor type, int levels) {
        int count = 0;
        for (var field : type.getFields()) {
            boolean descends = levels > 1 && field.getType() == FieldDescriptor.Type.MESSAGE;
            count += descends ? countFields(field.getMessageType(), levels - 1) : 1;
        }
        return count;
    }

    String name() {
        return descriptor.getName();
    }

    String grpcPath() {
        return "/" + descriptor.getService().getFullName() + "/" + name();
    }

    String gatewayPath() {
        if (name().equals("Watch")) {
            return "/v3/watch";
        }
        var service = descriptor.getService().getName();
        var regular = name().replaceFirst("^" + service + "(?=.)", "").replaceFirst("^(User|Role|Member)", "$1/");
        return ("/v3/" + service + "/" + IRREGULAR_PATHS.getOrDefault(name(), regular)).toLowerCase(Locale.ROOT);
    }

    /** Whether a call waits for what other clients do, so that only its own client is sure to end it. */
    boolean mayStayOpen() {
        return descriptor.isClientStreaming()
                || Set.of("Lock", "Campaign", "Observe").contains(name());
    }

    /** Whether a call may read all keys although its request names no range. */
    boolean readsAllKeys() {
        return Set.of("Maintenance", "Lock", "Election")
                .contains(descriptor.getService().getName());
    }
}
