package turtlelab.drivers.cloud;

import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import turtlelab.common.base.Clock;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.cloud.AwsSigner.Credentials;

/** A client for an EC2-compatible API. A lab's instances are tagged, so no others are touched. */
final class Ec2Client {
    private static final String TAG = "turtlelab";
    private static final String VERSION = "2016-11-15";
    private static final String DATA_DEVICE = "/dev/sdf";

    private final CloudProfile profile;
    private final Ec2Transport transport;

    /** The wall clock, and the clock used for waiting. */
    record Clocks(InstantSource now, Clock time) {}

    Ec2Client(CloudProfile profile, Credentials credentials, Clocks clocks) {
        this.profile = profile;
        this.transport = new Ec2Transport(profile, credentials, clocks);
    }

    /** All instances of a lab, including terminated ones that the API still lists. */
    List<Ec2Instance> tagged(String lab) {
        return describe("tag:" + TAG, lab);
    }

    List<Ec2Instance> withId(String id) {
        return describe("instance-id", id);
    }

    private List<Ec2Instance> describe(String filter, String value) {
        var call = call("DescribeInstances");
        call.put("Filter.1.Name", filter);
        call.put("Filter.1.Value.1", value);
        return Ec2Responses.instances(transport.send(call));
    }

    /** The volumes of the image, such as its root, that would outlive an instance. */
    List<EbsVolume> persistentVolumes() {
        var call = call("DescribeImages");
        call.put("ImageId.1", profile.image());
        return Ec2Responses.persistentVolumes(transport.send(call));
    }

    /**
     * Launches an instance.
     *
     * @param token the idempotency token
     * @param ofImage the image's volumes that are to be deleted with the instance
     * @return the instance ID; empty if the response has none
     */
    String run(String lab, NodeSpec node, String token, List<EbsVolume> ofImage) {
        var call = call("RunInstances");
        call.put("ImageId", profile.image());
        call.put("InstanceType", profile.type());
        call.put("KeyName", profile.key());

        call.put("MinCount", "1");
        call.put("MaxCount", "1");
        call.put("ClientToken", token);
        network(call, node);
        if (!profile.zone().isEmpty()) {
            call.put("Placement.AvailabilityZone", profile.zone());
        }
        volumes(call, ofImage);
        call.put("TagSpecification.1.ResourceType", "instance");
        tag(call, 1, "Name", node.name());
        tag(call, 2, TAG, lab);
        return Ec2Responses.instances(transport.send(call)).stream()
                .map(Ec2Instance::id)
                .findFirst()
                .orElse("");
    }

    /** Repeats the image's sizes: AWS does not need them, but other implementations do. */
    private void volumes(Map<String, String> call, List<EbsVolume> ofImage) {
        var sizes = new LinkedHashMap<String, String>();
        if (profile.disk() > 0) {
            sizes.put(DATA_DEVICE, "" + profile.disk());
        }
        ofImage.forEach(it -> sizes.putIfAbsent(it.device(), it.size()));
        int number = 1;
        for (var volume : sizes.entrySet()) {
            var prefix = "BlockDeviceMapping.%d.".formatted(number++);
            call.put(prefix + "DeviceName", volume.getKey());
            call.put(prefix + "Ebs.DeleteOnTermination", "true");
            if (!volume.getValue().isEmpty()) {
                call.put(prefix + "Ebs.VolumeSize", volume.getValue());
            }
        }
    }

    /** A public address requires a network interface, which must then hold all network settings. */
    private void network(Map<String, String> call, NodeSpec node) {
        var prefix = profile.publicAddress().isPresent() ? "NetworkInterface.1." : "";
        profile.publicAddress().ifPresent(wanted -> {
            call.put(prefix + "DeviceIndex", "0");
            call.put(prefix + "DeleteOnTermination", "true");
            call.put(prefix + "AssociatePublicIpAddress", wanted.toString());
        });
        call.put(prefix + "SubnetId", profile.subnet());
        call.put(prefix + "PrivateIpAddress", node.vm());
        for (int i = 0; i < profile.groups().size(); i++) {
            call.put(prefix + "SecurityGroupId." + (i + 1), profile.groups().get(i));
        }
    }

    private static void tag(Map<String, String> call, int number, String key, String value) {
        call.put("TagSpecification.1.Tag.%d.Key".formatted(number), key);
        call.put("TagSpecification.1.Tag.%d.Value".formatted(number), value);
    }

    /** Terminates an instance and deletes its disks, if the API already knows it. */
    void terminate(String id) {
        change("TerminateInstances", id);
    }

    /** Starts a stopped instance. */
    void start(String id) {
        change("StartInstances", id);
    }

    /** The API is eventually consistent: callers poll and retry. */
    private void change(String action, String id) {
        var call = call(action);
        call.put("InstanceId.1", id);
        try {
            transport.send(call);
        } catch (Ec2Exception e) {
            if (!e.hasCode("InvalidInstanceID.NotFound") && !e.hasCode("IncorrectInstanceState")) {
                throw e;
            }
        }
    }

    private static Map<String, String> call(String action) {
        var call = new LinkedHashMap<String, String>();
        call.put("Action", action);
        call.put("Version", VERSION);
        return call;
    }
}
