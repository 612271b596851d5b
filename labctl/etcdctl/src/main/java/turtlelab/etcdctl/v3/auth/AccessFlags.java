package turtlelab.etcdctl.v3.auth;

import java.util.Optional;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.Login;
import turtlelab.common.tls.CaTrustManager;
import turtlelab.common.tls.Tls;
import turtlelab.common.tls.TlsFileException;
import turtlelab.common.tls.TlsFiles;
import turtlelab.etcdctl.context.PasswordPrompt;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.v3.CtlErrors;

/** A reader of the TLS and user flags. */
public record AccessFlags(ParsedFlags flags) {
    /** Returns the cluster's credentials, prompting for a missing password. */
    public ClientCredentials access(PasswordPrompt prompt) {
        return access("", login("", prompt));
    }

    /** Returns the credentials for a mirror's destination. */
    public ClientCredentials toDestination(PasswordPrompt prompt) {
        return access("dest-", login("dest-", prompt));
    }

    private ClientCredentials access(String prefix, Optional<Login> login) {
        var files = new TlsFiles(file(prefix + "cert"), file(prefix + "key"), file(prefix + "cacert"));
        boolean prefersTls = !files.equals(TlsFiles.NONE) || !flags.isOn(prefix + "insecure-transport", true);
        try {
            var trust = files.trustManager(
                    flags.isOn(prefix + "insecure-skip-tls-verify"), CaTrustManager.ChainPolicy.NONE);
            var tls = new Tls(files.identity(), trust);
            return new ClientCredentials(tls, tls, prefersTls, login);
        } catch (TlsFileException e) {
            throw CtlErrors.badArguments(String.valueOf(e.getMessage()));
        }
    }

    private String file(String flag) {
        if (flags.text(flag).filter(String::isEmpty).isPresent()) {
            throw CtlErrors.badArguments("empty string is passed to --" + flag + " option");
        }
        return flags.text(flag, "");
    }

    private Optional<Login> login(String prefix, PasswordPrompt prompt) {
        var user = flags.text(prefix + "user", "");
        var password = flags.text(prefix + "password", "");
        if (!user.isEmpty() && password.isEmpty()) {
            var parts = user.split(":", 2);
            user = parts[0];
            var question = prefix.isEmpty() ? "Password: " : "Destination Password: ";
            password = parts.length == 2 ? parts[1] : prompt.secret(question);
        }
        return user.isEmpty() || password.isEmpty() ? Optional.empty() : Optional.of(new Login(user, password));
    }
}
