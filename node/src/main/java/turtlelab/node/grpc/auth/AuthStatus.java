package turtlelab.node.grpc.auth;

import static turtlelab.node.grpc.DynamicRpc.field;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DynamicMessage;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.ResponseHeader;
import io.grpc.MethodDescriptor;
import java.util.List;
import turtlelab.node.grpc.DynamicRpc;
import turtlelab.node.state.auth.Accounts;

/** The AuthStatus call of etcd 3.5, which reports whether authentication is enabled. */
public final class AuthStatus {
    private static final DynamicRpc CALL =
            DynamicRpc.of(
                    AuthGrpc.SERVICE_NAME,
                    "AuthStatus",
                    List.of(
                            field("enabled", 2, FieldDescriptorProto.Type.TYPE_BOOL),
                            field("authRevision", 3, FieldDescriptorProto.Type.TYPE_UINT64)));

    private AuthStatus() {}

    /** {@code etcdserverpb.Auth/AuthStatus}. */
    public static MethodDescriptor<DynamicMessage, DynamicMessage> method() {
        return CALL.method();
    }

    static DynamicMessage response(ResponseHeader header, Accounts accounts) {
        return CALL.newResponse(header)
                .setField(CALL.response().findFieldByNumber(2), accounts.enabled())
                .setField(CALL.response().findFieldByNumber(3), accounts.revision())
                .build();
    }
}
