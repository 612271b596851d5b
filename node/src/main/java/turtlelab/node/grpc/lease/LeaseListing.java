package turtlelab.node.grpc.lease;

import static turtlelab.node.grpc.DynamicRpc.field;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DynamicMessage;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.ResponseHeader;
import io.grpc.MethodDescriptor;
import java.util.List;
import turtlelab.node.grpc.DynamicRpc;

/** The call that lists leases, with its messages, which jetcd's library does not know yet. */
public final class LeaseListing {
    private static final DynamicRpc CALL =
            DynamicRpc.of(
                    LeaseGrpc.SERVICE_NAME,
                    "LeaseLeases",
                    List.of(
                            field("leases", 2, FieldDescriptorProto.Type.TYPE_MESSAGE)
                                    .setTypeName("LeaseStatus")
                                    .setLabel(Label.LABEL_REPEATED)),
                    DescriptorProto.newBuilder()
                            .setName("LeaseStatus")
                            .addField(field("ID", 1, FieldDescriptorProto.Type.TYPE_INT64)));

    private LeaseListing() {}

    /** {@code etcdserverpb.Lease/LeaseLeases}. */
    public static MethodDescriptor<DynamicMessage, DynamicMessage> method() {
        return CALL.method();
    }

    static DynamicMessage response(ResponseHeader header, List<Long> ids) {
        var response = CALL.newResponse(header);
        var leases = CALL.response().findFieldByNumber(2);
        var status = leases.getMessageType();
        for (var id : ids) {
            response.addRepeatedField(
                    leases,
                    DynamicMessage.newBuilder(status)
                            .setField(status.findFieldByNumber(1), id)
                            .build());
        }
        return response.build();
    }
}
