package turtlelab.node.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import io.grpc.protobuf.ProtoServiceDescriptorSupplier;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the schema with that of an independent client, which knows a subset of the API. */
class SchemaTest {
    @ParameterizedTest
    @ValueSource(strings = {"KV", "Watch", "Lease", "Cluster", "Maintenance", "Auth", "Election", "lock.Lock"})
    void everythingThatJetcdKnowsHasTheSameNameNumberAndType(String service) throws Exception {
        assertThat(describe("turtlelab.api." + service.replace("lock.", "")))
                .isNotEmpty()
                .containsAll(describe("io.etcd.jetcd.api." + service));
    }

    private static Set<String> describe(String service) throws Exception {
        var grpc = (io.grpc.ServiceDescriptor) Class.forName(service + "Grpc")
                .getMethod("getServiceDescriptor")
                .invoke(null);
        var schema = (ProtoServiceDescriptorSupplier) grpc.getSchemaDescriptor();
        var lines = new TreeSet<String>();
        for (var it : schema.getServiceDescriptor().getMethods()) {
            if (!it.getName().equals("Progress")) { // only jetcd declares it
                lines.add(it.getFullName() + it.isClientStreaming() + it.isServerStreaming());
                describe(it.getInputType(), lines);
                describe(it.getOutputType(), lines);
            }
        }
        return lines;
    }

    private static void describe(Descriptor message, Set<String> lines) {
        for (var field : message.getFields()) {
            var line = "%s %d %s %s"
                    .formatted(field.getFullName(), field.getNumber(), field.getType(), field.isRepeated());
            if (lines.add(line) && field.getJavaType() == JavaType.MESSAGE) {
                describe(field.getMessageType(), lines);
            } else if (field.getJavaType() == JavaType.ENUM) {
                field.getEnumType().getValues().forEach(it -> lines.add(it.getFullName() + it.getNumber()));
            }
        }
    }
}
