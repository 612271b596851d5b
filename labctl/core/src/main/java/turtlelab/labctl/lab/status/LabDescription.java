package turtlelab.labctl.lab.status;

import turtlelab.labctl.lab.LiveLab;

/** What a lab runs, in words for a report. */
public final class LabDescription {
    private LabDescription() {}

    /** Such as {@code etcd 3.5.30 on local, with TLS}; the versions are those that nodes report. */
    public static String of(LiveLab lab) {
        var engines = lab.spec().nodes().stream()
                .flatMap(it -> lab.client(it).engineVersion().toOptional().stream())
                .distinct()
                .toList();
        return "%s on %s, %s TLS"
                .formatted(
                        engines.isEmpty() ? lab.spec().engine() : String.join(" and ", engines),
                        lab.spec().driver(),
                        lab.spec().tls() ? "with" : "without");
    }
}
