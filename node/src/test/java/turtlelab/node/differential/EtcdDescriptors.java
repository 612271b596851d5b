package turtlelab.node.differential;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import java.util.List;
import turtlelab.api.AuthProto;
import turtlelab.api.ClusterProto;
import turtlelab.api.ElectionProto;
import turtlelab.api.KvProto;
import turtlelab.api.LeaseProto;
import turtlelab.api.LockProto;
import turtlelab.api.MaintenanceProto;
import turtlelab.api.WatchProto;

/** The protobuf descriptors of the v3 API's calls. */
public final class EtcdDescriptors {
    private static final List<FileDescriptor> FILES = List.of(
            KvProto.getDescriptor(),
            WatchProto.getDescriptor(),
            LeaseProto.getDescriptor(),
            ClusterProto.getDescriptor(),
            MaintenanceProto.getDescriptor(),
            AuthProto.getDescriptor(),
            LockProto.getDescriptor(),
            ElectionProto.getDescriptor());

    private EtcdDescriptors() {}

    /** The short names of all calls. */
    public static List<String> calls() {
        return FILES.stream()
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .map(method -> method.getService().getName() + "/" + method.getName())
                .toList();
    }

    /**
     * A call.
     *
     * @param name short, as {@code KV/Range}
     */
    static MethodDescriptor method(String name) {
        var parts = name.split("/", 2);
        return FILES.stream()
                .flatMap(file -> file.getServices().stream())
                .filter(service -> service.getName().equals(parts[0]))
                .map(service -> service.findMethodByName(parts[1]))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no call " + name));
    }
}
