package turtlelab.drivers.cloud;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.yaml.YamlFile;

/**
 * The instance settings in {@code cloud.yaml}, next to {@code lab.yaml}.
 *
 * @param api such as {@code https://ec2.eu-central-1.amazonaws.com}
 * @param image with turtled installed by {@code bootstrap/install.sh}
 * @param key the name of the SSH key pair
 * @param keyFile the local private key; empty for ssh's default
 * @param user the login user, who may use sudo
 * @param subnet contains the nodes' {@code vm} addresses
 * @param disk size of an additional volume in GiB, 0 for none
 * @param publicAddress whether instances get one; empty for the subnet's default
 */
record CloudProfile(
        String api,
        String region,
        String image,
        String type,
        String key,
        String keyFile,
        String user,
        String subnet,
        List<String> groups,
        String zone,
        int disk,
        Optional<Boolean> publicAddress) {

    /** The file's name. */
    static final String FILE = "cloud.yaml";

    CloudProfile {
        groups = List.copyOf(groups);
        if (!api.matches("https?://[\\w.:\\[\\]-]+(/[\\w./~-]*)?")) {
            throw new IllegalArgumentException("api: '%s' is not a URL such as https://HOST".formatted(api));
        }
    }

    /**
     * Rejects an address that is reserved in every subnet. AWS reserves the first four and the last
     * of each subnet, and its largest is a /16.
     *
     * @throws LabException with a suggestion of usable addresses
     */
    void checkAddress(NodeSpec node) {
        if (api.contains(".amazonaws.com") && node.vm().matches(".*[.](0[.][0-3]|255[.]255)")) {
            throw LabException.invalid(("%s: AWS reserves %s in every subnet."
                            + " Let the vm addresses in lab.yaml begin at .4 or later, as in labs/cloud-lab.yaml")
                    .formatted(node.name(), node.vm()));
        }
    }

    /**
     * Loads the profile from this directory or the nearest parent that has one.
     *
     * @throws LabException if there is none, or it cannot be read
     */
    static CloudProfile loadNearest(Path folder) {
        for (@Nullable Path above = folder; above != null; above = above.getParent()) {
            var file = above.resolve(FILE);
            if (Files.exists(file)) {
                return YamlFile.read(file).as(RawProfile.class, RawProfile::profile);
            }
        }
        throw LabException.invalid("no %s beside the lab's file: create it to configure the instances".formatted(FILE));
    }

    /** The file's content before validation. */
    private record RawProfile(
            @Nullable String api,
            @Nullable String region,
            @Nullable String image,
            @Nullable String type,
            @Nullable String key,
            @JsonProperty("key-file") @Nullable String keyFile,
            @Nullable String user,
            @Nullable String subnet,
            @Nullable List<String> groups,
            @Nullable String zone,
            int disk,
            @JsonProperty("public-address") @Nullable Boolean publicAddress) {

        CloudProfile profile() {
            return new CloudProfile(
                    required("api", api),
                    required("region", region),
                    required("image", image),
                    required("type", type),
                    required("key", key),
                    requireNonNullElse(keyFile, ""),
                    requireNonNullElse(user, "ec2-user"),
                    required("subnet", subnet),
                    requireNonNullElse(groups, List.of()),
                    requireNonNullElse(zone, ""),
                    disk,
                    Optional.ofNullable(publicAddress));
        }

        private static String required(String key, @Nullable String value) {
            if (value == null) {
                throw new IllegalArgumentException(key + ": must be given");
            }
            return value;
        }
    }
}
