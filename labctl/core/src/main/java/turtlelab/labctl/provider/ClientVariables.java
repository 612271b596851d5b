package turtlelab.labctl.provider;

import java.io.File;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.Login;
import turtlelab.common.host.ProgramSearch;
import turtlelab.common.host.UserShell;
import turtlelab.common.tls.TlsFiles;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;

/** The etcdctl environment variables for certificates and login, which labctl also reads. */
public final class ClientVariables {
    public static final String ENDPOINTS = "ETCDCTL_ENDPOINTS";
    private static final String CACERT = "ETCDCTL_CACERT";
    private static final String CERT = "ETCDCTL_CERT";
    private static final String KEY = "ETCDCTL_KEY";

    private ClientVariables() {}

    /** {@code USER:PASSWORD}; empty if no user is set. */
    public static String login(Map<String, String> environment) {
        var user = environment.getOrDefault("ETCDCTL_USER", "");
        var password = environment.getOrDefault("ETCDCTL_PASSWORD", "");
        return user.isEmpty() || password.isEmpty() ? user : user + ":" + password;
    }

    public static TlsFiles files(Map<String, String> environment) {
        return new TlsFiles(
                environment.getOrDefault(CERT, ""),
                environment.getOrDefault(KEY, ""),
                environment.getOrDefault(CACERT, ""));
    }

    /** The variables that connect a client program, and labctl's {@code --lab}, to the lab. */
    public static Map<String, String> of(LiveLab lab) {
        var variables = new LinkedHashMap<String, String>();
        variables.put("LAB_DIR", lab.folder().path().resolveSibling("").toString());
        var names = lab.spec().nodes().stream().map(NodeSpec::name).toList();
        variables.put("LAB_NODES", String.join(",", names));
        variables.put(ENDPOINTS, lab.endpoints());
        if (lab.spec().tls()) {
            var files = lab.authority().files(CertSubject.ROOT);
            variables.put(CACERT, files.caFile());
            variables.put(CERT, files.certificate());
            variables.put(KEY, files.key());
        }
        return variables;
    }

    /** Shell exports that connect etcdctl to the lab with this certificate. */
    public static List<String> exports(LiveLab lab, CertSubject subject) {
        new ClusterProbe(lab).requireOwnEndpoints();
        var files = lab.authority().files(subject);
        return List.of(
                export(ENDPOINTS, lab.endpoints()),
                export(CACERT, files.caFile()),
                export(CERT, files.certificate()),
                export(KEY, files.key()));
    }

    public static String export(String name, String value) {
        return UserShell.current().export(name, value);
    }

    /** The certificates and login that the variables name. */
    public static ClientCredentials credentials(Map<String, String> environment) {
        return ClientCredentials.of(files(environment).read(), Login.parse(login(environment)));
    }

    /** The PATH on which this program comes first; empty if it does already. */
    public static Optional<String> pathWith(Path program, Map<String, String> environment) {
        var path = ProgramSearch.readPath(environment);
        var first = ProgramSearch.of(environment).find(String.valueOf(program.getFileName()));
        return first.equals(Optional.of(program))
                ? Optional.empty()
                : Optional.of(program.toAbsolutePath().getParent() + File.pathSeparator + path);
    }
}
