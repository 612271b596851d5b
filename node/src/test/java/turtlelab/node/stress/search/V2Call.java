package turtlelab.node.stress.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static turtlelab.node.stress.search.RequestGenerator.pick;

import java.util.List;
import java.util.Random;

/** A generated request to the v2 keys. A watch has no body, and its value is that of the event that it will get. */
record V2Call(String httpMethod, String path, String query, int valueBytes, long maxRequests) implements ApiCall {
    private static final long MAX_TRANSFERRED_BYTES = 400_000_000;

    static V2Call generate(Random random, V2Shape data) {
        int valueBytes = pick(random, List.of(1, 5_000, 100_000, 1_000_000));
        var key = V2Shape.key(random.nextBoolean() ? 0 : random.nextInt(data.keys()));
        var path = pick(random, List.of(key, key, V2Shape.DIRECTORY));
        long readBytes = (path.equals(key) ? 1 : data.keys()) * (1_000L + data.valueBytes());
        long writes = MAX_TRANSFERRED_BYTES / 4 / (valueBytes + data.valueBytes());
        return switch (random.nextInt(8)) {
            case 0, 1, 2 ->
                new V2Call(
                        "GET",
                        key,
                        "wait=true" + pickOptions(random, "recursive=true", "stream=true"),
                        valueBytes,
                        4 * writes);
            case 3, 4 ->
                new V2Call(
                        "GET",
                        path,
                        pickOptions(random, "recursive=true", "sorted=true", "quorum=true"),
                        0,
                        MAX_TRANSFERRED_BYTES / readBytes);
            case 5 ->
                new V2Call(
                        "PUT",
                        key,
                        pickOptions(random, "ttl=1", "prevExist=true", "noValueOnSuccess=true", "prevValue=other"),
                        valueBytes,
                        writes);
            case 6 ->
                new V2Call("POST", V2Shape.DIRECTORY, pickOptions(random, "ttl=1", "dir=true"), valueBytes, writes);
            default -> new V2Call("DELETE", path, pickOptions(random, "recursive=true", "dir=true"), 0, writes);
        };
    }

    private static String pickOptions(Random random, String... options) {
        var query = new StringBuilder();
        for (var option : options) {
            query.append(random.nextInt(5) < 2 ? "&" + option : "");
        }
        return query.toString();
    }

    @Override
    public String httpTarget() {
        return "/v2/keys" + path + "?" + query;
    }

    @Override
    public byte[] httpBody() {
        return httpMethod.startsWith("P") ? ("value=" + "x".repeat(valueBytes)).getBytes(UTF_8) : new byte[0];
    }

    @Override
    public boolean mayStayOpen() {
        return query.startsWith("wait");
    }

    @Override
    public boolean isConfirmed() {
        return true;
    }

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public String toString() {
        return "%s %s with a value of %d bytes".formatted(httpMethod, httpTarget(), valueBytes);
    }
}
