package turtlelab.node.grpc;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import io.etcd.jetcd.api.ResponseHeader;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import java.util.List;

/** A unary call with an empty request, described here since no generated class does. */
public record DynamicRpc(String fullName, Descriptor request, Descriptor response) {

    /**
     * Builds the descriptors.
     *
     * @param fields the response's fields after its header
     * @param parts the message types that those fields use
     */
    public static DynamicRpc of(
            String service,
            String name,
            List<FieldDescriptorProto.Builder> fields,
            DescriptorProto.Builder... parts) {
        var header = "." + ResponseHeader.getDescriptor().getFullName();
        var file = FileDescriptorProto.newBuilder().setName(name + ".proto");
        file.addMessageTypeBuilder().setName(name + "Request");
        var response = file.addMessageTypeBuilder().setName(name + "Response");
        response.addField(
                field("header", 1, FieldDescriptorProto.Type.TYPE_MESSAGE).setTypeName(header));
        fields.forEach(response::addField);
        List.of(parts).forEach(file::addMessageType);
        var messages = buildInEtcdPackage(file).getMessageTypes();
        return new DynamicRpc(service + "/" + name, messages.get(0), messages.get(1));
    }

    public static FieldDescriptorProto.Builder field(
            String name, int number, FieldDescriptorProto.Type type) {
        return FieldDescriptorProto.newBuilder()
                .setName(name)
                .setNumber(number)
                .setType(type)
                .setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL);
    }

    public MethodDescriptor<DynamicMessage, DynamicMessage> method() {
        return MethodDescriptor.newBuilder(
                        ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(request)),
                        ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(response)))
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(fullName)
                .build();
    }

    /** A response that has its header, and nothing else yet. */
    public DynamicMessage.Builder newResponse(ResponseHeader header) {
        return DynamicMessage.newBuilder(response).setField(response.findFieldByNumber(1), header);
    }

    private static FileDescriptor buildInEtcdPackage(FileDescriptorProto.Builder file) {
        var etcdFile = ResponseHeader.getDescriptor().getFile();
        file.setSyntax("proto3")
                .setPackage(etcdFile.getPackage())
                .addDependency(etcdFile.getName());
        try {
            return FileDescriptor.buildFrom(file.build(), new FileDescriptor[] {etcdFile});
        } catch (DescriptorValidationException e) {
            throw new IllegalArgumentException(
                    "invalid message descriptors in " + file.getName(), e);
        }
    }
}
