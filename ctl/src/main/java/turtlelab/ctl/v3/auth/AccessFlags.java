package turtlelab.ctl.v3.auth;

import java.util.Optional;
import turtlelab.ctl.client.Access;
import turtlelab.ctl.client.Login;
import turtlelab.ctl.flag.Flags;
import turtlelab.ctl.setting.Prompt;
import turtlelab.ctl.v3.Failures;
import turtlelab.join.tls.Tls;
import turtlelab.join.tls.TlsFiles;
import turtlelab.join.tls.Trust;
import turtlelab.join.tls.UnusableFile;

/**
 * A reader of the TLS and user flags.
 */
public record AccessFlags(Flags flags) {
    /**
 * Returns the cluster's credentials, prompting for a missing password.
 */
    public Access access(Prompt prompt) {
        return access("", login("", prompt));
    }

    /**
 * Returns the credentials for a mirror's destination.
 */
    public Access toDestination(Prompt prompt) {
        return access("dest-", login("dest-", prompt));
    }

    private Access access(String prefix, Optional<Login> login) {
        var files =
                new TlsFiles(file(prefix + "cert"), file(prefix + "key"), file(prefix + "cacert"));
        boolean prefersTls =
                !files.equals(TlsFiles.NONE) || !flags.isOn(prefix + "insecure-transport", true);
        try {
            var trust =
                    files.trust(
                            flags.isOn(prefix + "insecure-skip-tls-verify"), Trust.Objection.NONE);
            return new Access(new Tls(files.papers(), trust), prefersTls, login);
        } catch (UnusableFile e) {
            throw Failures.badArguments(String.valueOf(e.getMessage()));
        }
    }

    private String file(String flag) {
        if (flags.text(flag).filter(String::isEmpty).isPresent()) {
            throw Failures.badArguments("empty string is passed to --" + flag + " option");
        }
        return flags.text(flag, "");
    }

    private Optional<Login> login(String prefix, Prompt prompt) {
        var user = flags.text(prefix + "user", "");
        var password = flags.text(prefix + "password", "");
        if (!user.isEmpty() && password.isEmpty()) {
            var parts = user.split(":", 2);
            user = parts[0];
            var question = prefix.isEmpty() ? "Password: " : "Destination Password: ";
            password = parts.length == 2 ? parts[1] : prompt.secret(question);
        }
        return user.isEmpty() || password.isEmpty()
                ? Optional.empty()
                : Optional.of(new Login(user, password));
    }
}
