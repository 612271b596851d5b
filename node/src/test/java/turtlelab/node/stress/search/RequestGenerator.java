package turtlelab.node.stress.search;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Random;

/**
 * A generator of one request from its schema. It fills every field by its type, so a new option is covered without a
 * change here. Field names only steer values towards the stored keys, leases and revisions.
 */
final class RequestGenerator {
    private static final int FIELD_BYTES = 8;

    private final Random random;
    private final DataShape data;
    private final long revision;
    private final int maxDepth;
    private final int maxElements;

    /** Random puts and deletes mostly collide, so half of all requests take the same kind of operation throughout. */
    private final int preferredAlternative;

    private int bytesLeft;
    private int ranges;

    RequestGenerator(Random random, DataShape data, long revision, int maxBytes) {
        this.random = random;
        this.data = data;
        this.revision = revision;
        this.bytesLeft = maxBytes;
        this.maxDepth = pick(random, List.of(2, 2, 6, 200));
        this.maxElements = maxDepth == 2 ? 128 : 200 / maxDepth;
        this.preferredAlternative = random.nextInt(-4, 4);
    }

    static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** The number of key ranges in what was generated. */
    int ranges() {
        return ranges;
    }

    Message generate(Descriptor type) {
        return generate(type, 0);
    }

    private Message generate(Descriptor type, int depth) {
        var message = DynamicMessage.newBuilder(type);
        var chosen = type.getOneofs().stream()
                .map(it -> chooseAlternative(it.getFields(), depth))
                .toList();
        for (var field : type.getFields()) {
            if (field.isRepeated()) {
                int count = countElements(field, depth);
                for (int i = 0; i < count && bytesLeft > 0; i++) {
                    message.addRepeatedField(field, generateValue(field, depth));
                }
            } else if (field.getContainingOneof() == null || chosen.contains(field)) {
                message.setField(field, generateValue(field, depth));
            }
        }
        return message.build();
    }

    private int countElements(FieldDescriptor field, int depth) {
        if (field.getType() != FieldDescriptor.Type.MESSAGE) {
            return pick(random, List.of(0, 0, 0, 1));
        }
        return depth < maxDepth ? pick(random, List.of(0, 1, 1, maxElements)) : 0;
    }

    private FieldDescriptor chooseAlternative(List<FieldDescriptor> fields, int depth) {
        if (depth == 0 && random.nextInt(5) > 0) {
            return fields.getFirst(); // A stream's first alternative starts something, and the others refer to that.
        }
        return preferredAlternative < 0 ? pick(random, fields) : fields.get(preferredAlternative % fields.size());
    }

    private Object generateValue(FieldDescriptor field, int depth) {
        bytesLeft -= FIELD_BYTES;
        var name = field.getName();
        return switch (field.getJavaType()) {
            case MESSAGE -> generate(field.getMessageType(), depth + 1);
            case BOOLEAN -> random.nextInt(name.matches("ignore_.*|.*_only") ? 8 : 2) == 0;
            case ENUM ->
                random.nextBoolean()
                        ? field.getEnumType().getValues().getFirst()
                        : pick(random, field.getEnumType().getValues());
            case LONG -> generateNumber(name);
            case BYTE_STRING -> charge(generateBytes(name));
            case STRING -> charge(generateFiller()).toStringUtf8();
            case INT, FLOAT, DOUBLE -> throw new IllegalArgumentException("add a generator for " + field.getFullName());
        };
    }

    private long generateNumber(String name) {
        if (name.matches("(min|max)_.*") && random.nextInt(8) > 0) {
            return 0;
        }
        if (name.contains("rev")) {
            return pick(random, List.of(0L, 0L, 1L, revision / 2, revision));
        }
        return pick(random, List.of(0L, 0L, 0L, 0L, DataShape.LEASE, DataShape.LEASE, 100_000L, Long.MAX_VALUE));
    }

    private ByteString generateBytes(String name) {
        if (name.equals("range_end")) {
            var end = pick(random, List.of("", "\0", "\0", DataShape.PREFIX + "0"));
            ranges += end.isEmpty() ? 0 : 1;
            return ByteString.copyFromUtf8(end);
        }
        if (name.equals("key") && random.nextInt(8) > 0) {
            return data.key(random.nextBoolean() ? 0 : random.nextInt(data.keys()));
        }
        return name.equals("name") && random.nextInt(4) > 0
                ? ByteString.copyFromUtf8(DataShape.PREFIX)
                : generateFiller();
    }

    private ByteString generateFiller() {
        int size = pick(random, List.of(0, 1, 1_000, 15_000, 100_000, 1_500_000));
        return ByteString.copyFromUtf8("x".repeat(Math.clamp(bytesLeft, 0, size)));
    }

    /** Cuts a value to what the request may still hold. */
    private ByteString charge(ByteString value) {
        var cut = value.substring(0, Math.min(value.size(), Math.max(bytesLeft, 1)));
        bytesLeft -= cut.size();
        return cut;
    }
}
