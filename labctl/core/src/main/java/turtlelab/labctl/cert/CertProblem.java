package turtlelab.labctl.cert;

/**
 * What is wrong with a certificate. Decisions use the kind, and only messages use the phrase.
 *
 * @param phrase completes the sentence "the certificate is …"
 */
public record CertProblem(Kind kind, String phrase) {
    public static final CertProblem NONE = new CertProblem(Kind.NONE, "good");
    public static final CertProblem REVOKED = new CertProblem(Kind.REVOKED, "revoked");
    public static final CertProblem WRONG_CA_FILE =
            new CertProblem(Kind.WRONG_CA_FILE, "installed with a ca.pem that lacks the lab's authority");

    /** The defects that a diagnosis treats differently. */
    public enum Kind {
        NONE,
        REVOKED,
        WRONG_CA_FILE,
        OTHER
    }

    public static CertProblem other(String phrase) {
        return new CertProblem(Kind.OTHER, phrase);
    }

    public boolean isNone() {
        return kind == Kind.NONE;
    }
}
