package turtlelab.labctl.doctor;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.BoxSource;
import turtlelab.labctl.lab.LiveLab;

/**
 * The box that the VMs will boot, selected by the same rules as in the Vagrantfile.
 *
 * @param name the box, or the release that the Packer image is based on
 * @param isPackerImage whether it is the Packer image
 */
record VagrantBox(String name, boolean isPackerImage) {
    static final String LIBVIRT = "libvirt";
    static final String VIRTUALBOX = "virtualbox";

    private static final String FORMER_DEFAULT = "bento/centos-stream-10";

    private static final Pattern END_OF_LIFE =
            Pattern.compile("centos/[78]|generic/.*|bento/centos-[78].*|.*centos[-/]?stream-?8.*");

    /** Precedence: {@code LAB_BOX}, then the Packer image, then lab.yaml. */
    static VagrantBox of(LiveLab lab, Map<String, String> environment, String provider) {
        var named = environment.get("LAB_BOX");
        if (named != null) {
            return new VagrantBox(named, false);
        }
        var baked = lab.folder().path().resolveSibling("packer/output/metadata.json");
        var image =
                Files.exists(baked) ? packerImage(baked, provider) : Optional.<VagrantBox>empty();
        var box = lab.lab().box().toString();
        boolean isReplaced = box.equals(FORMER_DEFAULT) && !isArm();
        return image.orElse(new VagrantBox(isReplaced ? BoxSource.DEFAULT.toString() : box, false));
    }

    private static boolean isArm() {
        return "aarch64".equals(System.getProperty("os.arch"));
    }

    private static Optional<VagrantBox> packerImage(Path metadata, String provider) {
        try {
            var json = new JsonMapper().readTree(metadata.toFile());
            var release = json.path("description").asText();
            return json.path("versions")
                    .valueStream()
                    .filter(it -> it.findValuesAsText("name").contains(provider))
                    .reduce((_, later) -> later)
                    .map(it -> new VagrantBox(it.path("description").asText(release), true));
        } catch (IOException e) {
            throw new LabException(
                    LabException.Kind.CONFIGURATION,
                    metadata + " cannot be read: remove its folder, and run packer build again",
                    e);
        }
    }

    /** CentOS publishes its boxes for x86_64 only. */
    boolean isUnpublished() {
        return isArm() && name.startsWith("centos/stream");
    }

    boolean isEndOfLife() {
        return END_OF_LIFE.matcher(name).matches();
    }

    /** The x86-64 microarchitecture level that it requires. */
    int level() {
        if (name.matches(".*centos[-/]?stream-?10.*")) {
            return 3;
        }
        return name.matches(".*centos[-/]?stream-?9.*") ? 2 : 1;
    }
}
