package turtlelab.labctl.lab.kube;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.IoErrors;
import turtlelab.common.base.Json;
import turtlelab.common.http.SimpleHttp;
import turtlelab.common.tls.Tls;
import turtlelab.drivers.api.HostPorts;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.diagnosis.LabDiagnosis;
import turtlelab.labctl.lab.preflight.PortCheck;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.render.ProgressReporter;

/** A real kube-apiserver that stores its objects in the lab, and optionally its controllers. */
public final class KubeControlPlane {
    private static final String SAVED_PORT = "kube-port";
    private static final String SAVED_HOST = "kube-host";
    private static final int DEFAULT_PORT = 6443;

    /** Longer than the apiserver's own two seconds for etcd. */
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

    private final LiveLab lab;
    private final Path folder;
    private final KubeCredentials credentials;
    private final KubeProcess apiserver;
    private final KubeProcess controllers;

    public KubeControlPlane(LiveLab lab) {
        this.lab = lab;
        this.folder = lab.folder().path().resolve("kube.d"); // no node can have this name
        this.credentials = new KubeCredentials(folder);
        this.apiserver = new KubeProcess("kube-apiserver", folder.resolve("apiserver"));
        this.controllers = new KubeProcess("kube-controller-manager", folder.resolve("controllers"));
    }

    /**
     * What to start.
     *
     * @param flags more flags of the apiserver
     */
    public record Options(Optional<Integer> port, boolean withControllers, List<String> flags, Duration timeout) {}

    /** Starts what is not running, and waits until it is ready. */
    public void start(Options options, ProgressReporter progress) throws IOException, InterruptedException {
        var program = apiserver.locate(lab.programs());
        Optional<Path> manager =
                options.withControllers ? Optional.of(controllers.locate(lab.programs())) : Optional.empty();
        var deadline = Deadline.in(options.timeout, lab.time());
        if (apiserver.process().isEmpty()) {
            prepare(options.port.orElse(port()));
            apiserver.start(program, apiserverFlags(options.flags));
        } else if (!options.flags.isEmpty() || options.port.orElse(port()) != port()) {
            throw LabException.refused("kube-apiserver is running: `labctl kube down` first, which keeps its objects");
        }
        await(apiserver, "/readyz", deadline, progress);
        if (manager.isPresent()) {
            controllers.start(
                    manager.get(),
                    List.of(
                            "--kubeconfig=" + credentials.kubeconfig(),
                            "--secure-port=0",
                            "--leader-elect=false",
                            "--flex-volume-plugin-dir=" + controllers.home().resolve("plugins"),
                            "--root-ca-file=" + credentials.certificate("ca"),
                            "--service-account-private-key-file=" + credentials.key("tokens")));
            await(controllers, "/api/v1/namespaces/default/serviceaccounts/default", deadline, progress);
        }
    }

    /** Turns the encryption of Secrets on. That stops kube-apiserver, which reads its key only at its start. */
    public void enableEncryption() throws InterruptedException {
        var encryption = new KubeEncryption(lab.folder());
        if (!encryption.isEnabled()) {
            apiserver.kill();
            encryption.enable();
        }
    }

    private void prepare(int port) throws InterruptedException {
        var cluster = new ClusterProbe(lab).settle();
        if (cluster.reports().stream().anyMatch(NodeReport::isDisplaced)) {
            throw LabException.refused(
                    LabDiagnosis.of(lab, cluster).explain("Kubernetes would write to another cluster"));
        }
        if (cluster.leader().isEmpty()) {
            throw LabException.unhealthy("the lab has no leader: run `labctl up`, or see `labctl status`");
        }
        var check = new PortCheck(apiserver.name(), host(), port, lab.time()).check("choose another with --port");
        if (check.isProblem()) {
            throw LabException.refused(check.what() + ": " + check.fix());
        }
        lab.folder().save(SAVED_HOST, host()); // the first node may leave the lab
        lab.folder().save(SAVED_PORT, String.valueOf(port));
        credentials.create(host(), port);
    }

    private List<String> apiserverFlags(List<String> more) {
        var flags = new ArrayList<>(List.of(
                "--etcd-servers=" + lab.endpoints(),
                "--bind-address=" + host(),
                "--advertise-address=" + host(),
                "--secure-port=" + port(),
                "--endpoint-reconciler-type=none",
                "--service-cluster-ip-range=10.96.0.0/24",
                "--authorization-mode=RBAC",
                "--anonymous-auth=false",
                "--client-ca-file=" + credentials.certificate("ca"),
                "--tls-cert-file=" + credentials.certificate("apiserver"),
                "--tls-private-key-file=" + credentials.key("apiserver"),
                "--service-account-issuer=" + url(),
                "--service-account-key-file=" + credentials.certificate("tokens"),
                "--service-account-signing-key-file=" + credentials.key("tokens")));
        if (lab.spec().tls()) {
            var root = lab.authority().files(CertSubject.ROOT);
            flags.addAll(List.of(
                    "--etcd-cafile=" + root.caFile(),
                    "--etcd-certfile=" + root.certificate(),
                    "--etcd-keyfile=" + root.key()));
        }
        flags.addAll(new KubeEncryption(lab.folder()).install(folder));
        flags.addAll(more);
        return flags;
    }

    private void await(KubeProcess program, String path, Deadline deadline, ProgressReporter progress)
            throws IOException, InterruptedException {
        progress.stage(program.name(), "starting");
        var tls = credentials.admin();
        for (var error = probe(path, tls); error.isPresent(); error = probe(path, tls)) {
            program.requireRunning();
            if (deadline.isOver()) {
                throw LabException.unhealthy("%s runs, but is not ready (%s): see %s and `labctl status`"
                        .formatted(program.name(), error.get(), program.log()));
            }
            lab.time().pause(Duration.ofMillis(250));
        }
        progress.stage(program.name(), "ready");
    }

    /** Why a request fails; empty if it succeeds. */
    private Optional<String> probe(String path, Tls tls) {
        try {
            var reply = SimpleHttp.forMembers(tls, PROBE_TIMEOUT).send(SimpleHttp.Request.get(url() + path));
            var failed = reply.body()
                    .lines()
                    .filter(it -> it.startsWith("[-]"))
                    .map(it -> it.substring(3).replaceFirst(":.*", ""))
                    .findFirst();
            return reply.status() == 200 ? Optional.empty() : Optional.of(failed.orElse("status " + reply.status()));
        } catch (IOException e) {
            return Optional.of(IoErrors.describe(e));
        }
    }

    /** The config maps of the default namespace in the watch cache; empty without a response. */
    public Optional<List<String>> cachedConfigMaps() {
        if (apiserver.process().isEmpty()) {
            return Optional.empty();
        }
        var list = url() + "/api/v1/namespaces/default/configmaps?resourceVersion=0";
        try {
            return Optional.of(SimpleHttp.forMembers(credentials.admin(), PROBE_TIMEOUT)
                            .send(SimpleHttp.Request.get(list)))
                    .filter(it -> it.status() == 200)
                    .map(it -> Json.read(it.body()).path("items"))
                    .map(items -> items.valueStream()
                            .map(it -> it.at("/metadata/name").asText())
                            .toList());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    public boolean exists() {
        return Files.exists(credentials.kubeconfig());
    }

    /** The variables that keep kubectl out of the user's own configuration and cache. */
    public SortedMap<String, String> environment() {
        return new TreeMap<>(Map.of(
                "KUBECONFIG",
                credentials.kubeconfig().toString(),
                "KUBECACHEDIR",
                folder.resolve("cache").toString()));
    }

    /** A line for each program that was started. */
    public List<String> status() {
        return Stream.of(apiserver, controllers)
                .filter(it -> Files.exists(it.home()))
                .map(it -> it.name() + ": " + status(it))
                .toList();
    }

    private String status(KubeProcess program) {
        var process = program.process();
        if (process.isEmpty()) {
            return "stopped; see " + program.log();
        }
        var state = program.equals(apiserver)
                ? probe("/readyz", credentials.admin())
                                .map("not ready (%s)"::formatted)
                                .orElse("ready")
                        + " at "
                        + url()
                : "running";
        return state + ", PID " + process.get().pid();
    }

    /** Ends the programs and removes their files. The objects stay in etcd. */
    public void remove() throws InterruptedException {
        if (Files.exists(folder)) {
            controllers.kill();
            apiserver.kill();
            FileTree.remove(folder);
        }
    }

    public String url() {
        return "https://" + host() + ":" + port();
    }

    /** The first node's loopback address, which no other lab has, or 127.0.0.1 on a host that lacks it. */
    private String host() {
        var own = lab.folder()
                .saved(SAVED_HOST)
                .orElse(lab.spec().nodes().getFirst().local());
        return HostPorts.canListen(own, 0) ? own : NodeSpec.SHARED_ADDRESS;
    }

    private int port() {
        return lab.folder().saved(SAVED_PORT).map(Integer::valueOf).orElse(DEFAULT_PORT);
    }
}
