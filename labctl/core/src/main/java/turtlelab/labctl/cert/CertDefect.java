package turtlelab.labctl.cert;

import java.util.Locale;

/** A way to make a certificate invalid on purpose. */
public enum CertDefect {
    EXPIRED,
    OTHER_HOST,
    OTHER_AUTHORITY;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
