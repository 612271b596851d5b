package turtlelab.node.http.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.AuthUserAddRequest;
import java.util.List;
import turtlelab.node.grpc.auth.AccountCalls;
import turtlelab.node.grpc.auth.HashedPasswordField;

/** The JSON names and numbers of etcd fields that the library's older messages lack. */
final class NewerFields {
    private static final List<NewerField> ALL =
            List.of(
                    new NewerField("etcdserverpb.Compare", "lease", "lease", 8),
                    new NewerField(
                            "etcdserverpb.MemberListRequest", "linearizable", "linearizable", 1),
                    new NewerField("etcdserverpb.WatchCreateRequest", "watch_id", "watchId", 7),
                    new NewerField("etcdserverpb.WatchCreateRequest", "fragment", "fragment", 8));

    private NewerFields() {}

    private record NewerField(String message, String name, String jsonName, int number) {
        boolean is(Message.Builder into, String candidate) {
            return (name.equals(candidate) || jsonName.equals(candidate))
                    && into.getDescriptorForType().getFullName().equals(message);
        }
    }

    /** Sets such a field. Other unknown fields are ignored, as in etcd. */
    static void set(Message.Builder into, String name, JsonNode value) throws BadJsonException {
        if (into instanceof AuthUserAddRequest.Builder
                && name.equals("options")
                && (value.path("no_password").booleanValue()
                        || value.path("noPassword").booleanValue())) {
            into.mergeUnknownFields(AccountCalls.withoutPassword());
        }
        if (name.equals("hashedPassword")) {
            HashedPasswordField.write(
                    into, value.isTextual() ? value.textValue() : value.toString());
        }
        for (var field : ALL) {
            if (field.is(into, name)) {
                var number =
                        value.isBoolean()
                                ? (value.booleanValue() ? 1 : 0)
                                : JsonNumber.read(value, "int64").longValue();
                var unknown = UnknownFieldSet.Field.newBuilder().addVarint(number).build();
                into.setUnknownFields(
                        UnknownFieldSet.newBuilder(into.getUnknownFields())
                                .addField(field.number, unknown)
                                .build());
            }
        }
    }
}
