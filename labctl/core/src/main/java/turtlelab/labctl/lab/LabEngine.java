package turtlelab.labctl.lab;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.base.EtcdVersion;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.local.LocalDriver;
import turtlelab.drivers.machine.EtcdInstallation;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.drivers.vagrant.VagrantDriver;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.setting.EtcdFeature;
import turtlelab.labctl.tools.Platform;

/** The programs that a lab's nodes run. */
public record LabEngine(LiveLab live) {
    private static final String V2_WAS_ON = "v2-was-on";
    private static final String ENABLE_V2 = "ETCD_ENABLE_V2";

    /** Whether this driver can run real etcd. */
    public static boolean isEtcdPossibleOn(Driver driver) {
        return !driver.hasInstalledDaemon() || driver instanceof VagrantDriver;
    }

    /** The platform of a lab's etcd programs. */
    public static Platform platformOf(LabSpec lab) {
        return lab.driver().equals(VagrantDriver.NAME) ? Platform.ofGuests() : Platform.ofHost();
    }

    public boolean isEtcdOnMachines() {
        return live.driver() instanceof MachineDriver machines
                && machines.unit().isEtcd();
    }

    /** The node's etcd as a file of the host, which may be unable to run it; empty in a lab of turtled. */
    public Optional<EtcdBinary> etcd(NodeSpec node) {
        var platform = platformOf(live.spec());
        return live.spec().engine() == Engine.ETCD && !platform.isHost()
                ? Optional.of(live.programs().etcdFor(platform, live.spec().binary(node)))
                : etcdOfHost(node);
    }

    /** The same version in a build for the host, for the tools beside it. */
    public Optional<EtcdBinary> etcdOfHost(NodeSpec node) {
        return live.spec().engine() == Engine.ETCD
                ? Optional.of(live.programs().etcd(live.spec().binary(node), live.folder()))
                : Optional.empty();
    }

    /** Uploads the node's etcd if it has a machine that lacks it. A daemon that runs there is not affected. */
    public void install(NodeSpec node, ProgressReporter progress) {
        if (!isEtcdOnMachines()) {
            return;
        }
        var installation = installation(node);
        if (!installation.isUploaded()) {
            var etcd = etcd(node).orElseThrow();
            progress.stage(node.name(), "installing etcd " + etcd.version());
            installation.upload(etcd.clients());
        }
    }

    private EtcdInstallation installation(NodeSpec node) {
        var etcd = etcd(node).orElseThrow();
        return new EtcdInstallation(
                ((MachineDriver) live.driver()).shell(node),
                etcd.path(),
                etcd.version().toString());
    }

    /** The distinct etcd programs of the nodes. */
    public List<EtcdBinary> programs() {
        return live.spec().nodes().stream()
                .flatMap(it -> etcd(it).stream())
                .distinct()
                .toList();
    }

    /** The distinct minor versions of the nodes' programs, oldest first. */
    public List<EtcdVersion> minorVersions() {
        return programs().stream()
                .map(it -> it.version().withoutPatch())
                .distinct()
                .sorted(EtcdVersion.OLDEST_FIRST)
                .toList();
    }

    /** A warning for each version of the nodes' programs that is newer than labctl knows. */
    public List<String> versionWarnings() {
        var warning = "warning: etcd %s is newer than the versions that labctl knows, so it is treated like %s";
        var newest = EtcdVersion.newestKnown().majorMinor();
        return programs().stream()
                .map(EtcdBinary::version)
                .filter(EtcdVersion::isNewerThanKnown)
                .distinct()
                .map(it -> warning.formatted(it, newest))
                .toList();
    }

    /** Whether no node runs an etcd that lacks the feature. */
    public boolean has(EtcdFeature feature) {
        return programs().stream().allMatch(it -> it.has(feature));
    }

    /** Whether the node starts with the v2 API. It never does beside an etcd that has none. */
    public boolean servesV2(NodeSpec node) {
        return has(EtcdFeature.V2_API)
                && !"false".equals(live.spec().settings().variables(node.name()).get(ENABLE_V2));
    }

    /** Why the lab has no v2 API; empty if a node serves it. */
    public Optional<String> explainMissingV2() {
        if (live.spec().nodes().stream().anyMatch(this::servesV2)) {
            return Optional.empty();
        }
        return Optional.of(
                has(EtcdFeature.V2_API) ? "the v2 API is off in this lab" : "etcd 3.6 and later have no v2 API");
    }

    /** Whether the Raft log may hold v2 requests, on which an etcd without v2 panics. */
    public boolean mayHaveV2Requests() {
        return live.folder().saved(V2_WAS_ON).equals(Optional.of("yes"))
                || explainMissingV2().isEmpty();
    }

    /** Records whether the Raft log may hold v2 requests. */
    public void recordV2Requests(boolean mayExist) {
        live.folder().save(V2_WAS_ON, mayExist ? "yes" : "no");
    }

    /** Throws {@link LabException} if a node's etcd is unsupported, or cannot run with the lab's settings. */
    public void checkSettings(List<NodeSpec> nodes) {
        var versions = minorVersions();
        if (!live.folder().isRecorded()
                && versions.size() > 1
                && versions.getFirst().nextMinor().isBefore(versions.getLast())) {
            throw LabException.invalid("etcd %s and %s cannot form a cluster: choose consecutive minor versions"
                    .formatted(
                            versions.getFirst().majorMinor(), versions.getLast().majorMinor()));
        }
        checkMetricsUrls();
        for (var node : nodes) {
            var variables = live.spec().settings().variables(node.name());
            checkV2(node, variables);
            if (platformOf(live.spec()).isHost()) { // otherwise its machine checks them, once it exists
                etcd(node).ifPresent(it -> checkOnHost(it, variables));
            }
        }
    }

    /** Local nodes share the host's addresses, so that only the first to start would get a URL that two have. */
    private void checkMetricsUrls() {
        if (!(live.driver() instanceof LocalDriver)) {
            return;
        }
        var owners = new HashMap<String, String>();
        for (var node : live.spec().nodes()) {
            var urls = live.spec().settings().variables(node.name()).getOrDefault("ETCD_LISTEN_METRICS_URLS", "");
            for (var url : urls.split(",", -1)) {
                var other = url.startsWith("http") ? owners.putIfAbsent(url, node.name()) : null;
                if (other != null) {
                    throw LabException.invalid(("%s and %s run on one host, and cannot both listen at %s: give each"
                                    + " its own URL, as in `--set %s:listen-metrics-urls=http://%s:2381`")
                            .formatted(other, node.name(), url, node.name(), node.boundAddress()));
                }
            }
        }
    }

    /** Checks the files that these nodes will have once the lab's settings have replaced those of {@code before}. */
    public void checkChange(LabSpec before, List<NodeSpec> nodes) {
        checkMetricsUrls();
        for (var node : nodes) {
            if (etcd(node).isPresent() && live.isProvisioned(node)) {
                var wanted = live.spec().settings().variables(node.name());
                check(
                        node,
                        live.conf(node)
                                .reconfigured(before.settings().variables(node.name()), wanted)
                                .settings());
            }
        }
    }

    /**
     * The error with which the node's etcd rejects its settings file. A start fails on it before anything is logged.
     */
    public Optional<String> findRejection(NodeSpec node) {
        try {
            if (etcd(node).isPresent()
                    && (!isEtcdOnMachines() || installation(node).isUploaded())) {
                check(node, live.conf(node).settings());
            }
            return Optional.empty();
        } catch (LabException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    private void check(NodeSpec node, Map<String, String> variables) {
        checkV2(node, variables);
        var etcd = etcd(node).orElseThrow();
        if (isEtcdOnMachines()) {
            install(node, ProgressReporter.silent());
            etcd.checkFlags(
                    variables,
                    live.driver().shell(node),
                    installation(node).program().toString());
        } else {
            checkOnHost(etcd, variables);
        }
    }

    private void checkOnHost(EtcdBinary etcd, Map<String, String> variables) {
        etcd.checkFlags(
                variables,
                live.programs().shell(EtcdBinary.TIMEOUT),
                etcd.path().toString());
    }

    private void checkV2(NodeSpec node, Map<String, String> variables) {
        if (!variables.getOrDefault(ENABLE_V2, "false").equals("false") && !has(EtcdFeature.V2_API)) {
            throw LabException.refused(
                    "%s cannot have enable-v2 in a lab with etcd 3.6 or later, which panics on a v2 request:"
                                    .formatted(node.name())
                            + " leave that setting out");
        }
    }

    /** A node's settings with the lab's defaults for etcd. */
    public NodeConf withDefaults(NodeConf conf) {
        var all = new LinkedHashMap<>(conf.forEtcd().settings());
        if (!has(EtcdFeature.V2_API)) {
            all.remove(ENABLE_V2);
        }
        return new NodeConf(all);
    }

    /** Prepares the start of a node, and returns its command. */
    ShellCommand prepareLaunch(NodeSpec node) {
        if (isEtcdOnMachines()) {
            return prepareLaunch(node, live.conf(node));
        }
        if (live.driver().hasInstalledDaemon()) {
            return JitSetting.apply(ProgramLocator.installed(live.spec()), live.folder(), true, System.getenv());
        }
        var conf = live.conf(node);
        var command = new DiskTracer(live, node).prepareLaunch(prepareLaunch(node, conf));

        var environment = new HashMap<>(command.environment());
        environment.putAll(new ExerciseOptions(live.folder()).environment());
        environment.putAll(live.faultDaemon().prepareLaunch(node, conf, live.placement(node)));
        return JitSetting.apply(command.with(environment), live.folder(), false, System.getenv());
    }

    /** The same with these settings, and without what the relay adds. */
    ShellCommand prepareLaunch(NodeSpec node, NodeConf conf) {
        var etcd = etcd(node);
        if (etcd.isEmpty()) {
            return live.programs().turtled(live.spec(), live.driver().location(node));
        }
        check(node, conf.settings());

        var environment = etcd.get().environment(withDefaults(conf));
        if (!environment.getOrDefault(ENABLE_V2, "false").equals("false")
                || !etcd.get().has(EtcdFeature.V3_HEALTH)) {
            recordV2Requests(true);
        }
        if (isEtcdOnMachines()) {
            installation(node).activate();
            environment.keySet().removeAll(conf.settings().keySet()); // the unit reads that file itself
        } else if (conf.isSecured()) {
            live.certificates(node).writeDerCrl();
        }
        return ShellCommand.of(etcd.get().path().toString()).with(environment);
    }
}
