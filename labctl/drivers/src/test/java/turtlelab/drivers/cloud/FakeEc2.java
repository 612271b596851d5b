package turtlelab.drivers.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import turtlelab.common.base.Clock;

/**
 * An in-memory EC2 API that follows AWS's documentation: it checks signatures, throttles, is
 * eventually consistent, reserves addresses, and creates one instance per token.
 */
final class FakeEc2 implements AutoCloseable {
    final List<String> paths = new CopyOnWriteArrayList<>();
    final List<FakeInstance> instances = new CopyOnWriteArrayList<>();
    String refusal = "";
    String endsWhileBooting = "";
    int busy;

    /** The number of launch requests to execute while dropping their responses. */
    int unanswered;

    /** The image's EBS volumes, and whether it has them deleted with the instance. */
    final Map<String, Boolean> imageVolumes = new TreeMap<>(Map.of("/dev/xvda", true));

    boolean mayDescribeImages = true;

    private final Clock time;
    private final HttpServer server;

    private record Reply(int status, String body) {}

    FakeEc2(Clock time) throws IOException {
        this.time = time;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    String url() {
        var address = server.getAddress();
        return "http://%s:%d".formatted(address.getHostString(), address.getPort());
    }

    List<String> states() {
        return instances.stream().map(it -> it.tag(1) + " " + it.state()).toList();
    }

    private synchronized void handle(HttpExchange exchange) throws IOException {
        var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        var form = form(body);
        paths.add(exchange.getRequestURI().getPath());
        var reply = isSigned(exchange, body) ? act(form) : error(403, "SignatureDoesNotMatch", "");
        if (form.get("Action").equals("RunInstances") && unanswered-- > 0) {
            exchange.close();
        } else {
            send(exchange, reply.status(), reply.body());
        }
    }

    private static boolean isSigned(HttpExchange exchange, String body) {
        var headers = new TreeMap<String, String>();
        for (var name : List.of("content-type", "host", "x-amz-date")) {
            headers.put(name, exchange.getRequestHeaders().getFirst(name));
        }
        var request = new AwsSigner.Request("POST", exchange.getRequestURI().getPath(), "", headers, body);
        var awsSigner = new AwsSigner(new AwsSigner.Credentials("AKID", "secret", ""), "eu-test-1/ec2");
        return awsSigner.sign(request).equals(exchange.getRequestHeaders().getFirst("Authorization"));
    }

    private Reply act(Map<String, String> form) {
        if (busy-- > 0) {
            return error(503, "RequestLimitExceeded", "Request limit exceeded.");
        }
        return switch (form.get("Action")) {
            case "RunInstances" -> run(form);
            case "TerminateInstances" -> change(form.get("InstanceId.1"), "shutting-down");
            case "StartInstances" -> change(form.get("InstanceId.1"), "pending");
            case "DescribeInstances" -> describe(form.get("Filter.1.Name"), form.get("Filter.1.Value.1"));
            case "DescribeImages" -> describeImage(form.get("ImageId.1"));
            default -> error(400, "InvalidAction", form.get("Action"));
        };
    }

    private Reply describeImage(String id) {
        if (!mayDescribeImages) {
            return error(403, "UnauthorizedOperation", "You are not authorized.");
        }
        if (!refusal.isEmpty() || !"ami-7".equals(id)) {
            return error(400, "InvalidAMIID.NotFound", refusal);
        }
        var volume = "<item><deviceName>%s</deviceName><ebs><volumeSize>8</volumeSize>"
                + "<deleteOnTermination>%s</deleteOnTermination></ebs></item>";
        var volumes = imageVolumes.entrySet().stream()
                .map(it -> volume.formatted(it.getKey(), it.getValue()))
                .collect(Collectors.joining());
        return new Reply(200, """
                <DescribeImagesResponse><imagesSet><item><imageId>ami-7</imageId>
                  <blockDeviceMapping>%s
                    <item><deviceName>/dev/sdb</deviceName>
                      <virtualName>ephemeral0</virtualName></item>
                  </blockDeviceMapping>
                </item></imagesSet></DescribeImagesResponse>
                """.formatted(volumes));
    }

    /** The volumes of an instance that would outlive it. */
    List<String> keptVolumes(FakeInstance instance) {
        var volumes = new TreeMap<>(imageVolumes);
        for (var mapping : mappings(instance.order)) {
            volumes.put(
                    instance.order.get(mapping + "DeviceName"),
                    "true".equals(instance.order.get(mapping + "Ebs.DeleteOnTermination")));
        }
        return volumes.keySet().stream().filter(device -> !volumes.get(device)).toList();
    }

    private static List<String> mappings(Map<String, String> form) {
        return IntStream.iterate(1, i -> i + 1)
                .mapToObj("BlockDeviceMapping.%d."::formatted)
                .takeWhile(mapping -> form.containsKey(mapping + "DeviceName"))
                .toList();
    }

    /** Each device appears once, with a size: moto requires one even for the image's devices. */
    private boolean hasValidMappings(Map<String, String> form) {
        var seen = new HashSet<String>();
        for (var mapping : mappings(form)) {
            var device = form.get(mapping + "DeviceName");
            boolean hasSize = form.containsKey(mapping + "Ebs.VolumeSize");
            if (!seen.add(device) || !hasSize) {
                return false;
            }
        }
        return true;
    }

    private Reply run(Map<String, String> form) {
        for (var old : instances) {
            if (old.order.get("ClientToken").equals(form.get("ClientToken"))) {
                return old.isTerminated() ? error(400, "IdempotentInstanceTerminated", "") : ok("Run", old.xml());
            }
        }
        var made = new FakeInstance("i-%04d".formatted(instances.size() + 1), form, time);
        if (!refusal.isEmpty()) {
            return error(400, "InvalidAMIID.NotFound", refusal);
        }
        if (form.containsKey("SubnetId") && form.containsKey("NetworkInterface.1.DeviceIndex")) {
            return error(400, "InvalidParameterCombination", "");
        }
        if (!hasValidMappings(form)) {
            return error(400, "InvalidBlockDeviceMapping", "");
        }
        if (made.address().matches(".*[.]([0-3]|255)")) {
            return error(400, "InvalidParameterValue", made.address() + " is reserved");
        }
        if (instances.stream().anyMatch(it -> !it.isTerminated() && it.address().equals(made.address()))) {
            return error(400, "InvalidIPAddress.InUse", made.address() + " is in use");
        }
        made.dies = endsWhileBooting;
        instances.add(made);
        return ok("Run", made.xml());
    }

    private Reply change(String id, String change) {
        var found = instances.stream()
                .filter(it -> it.id.equals(id) && it.isListed())
                .findFirst();
        if (found.isEmpty()) {
            return error(400, "InvalidInstanceID.NotFound", id);
        }
        if (found.get().isProtected) {
            return error(400, "OperationNotPermitted", id);
        }
        found.get().begin(change);
        return ok("Change", "");
    }

    private Reply describe(String filter, String value) {
        return ok(
                "Describe",
                instances.stream()
                        .filter(FakeInstance::isListed)
                        .filter(it -> value.equals(filter.equals("instance-id") ? it.id : it.tag(2)))
                        .map(it -> "<item>" + it.xml() + "</item>")
                        .collect(Collectors.joining("", "<reservationSet>", "</reservationSet>")));
    }

    private static Reply ok(String verb, String xml) {
        return new Reply(200, "<%sInstancesResponse>%s</%1$sInstancesResponse>".formatted(verb, xml));
    }

    private static Reply error(int status, String code, String message) {
        var error = "<Error><Code>%s</Code><Message>%s</Message></Error>".formatted(code, message);
        return new Reply(status, "<Response><Errors>" + error + "</Errors></Response>");
    }

    private static Map<String, String> form(String body) {
        var form = new HashMap<String, String>();
        for (var pair : body.split("&", -1)) {
            var parts = pair.split("=", 2);
            form.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
        }
        return form;
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
