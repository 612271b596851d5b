package turtlelab.drivers.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import turtlelab.common.base.IoErrors;
import turtlelab.drivers.cloud.AwsSigner.Credentials;

/**
 * An HTTP client that posts signed forms. All calls are idempotent, so transient errors are
 * retried.
 */
final class Ec2Transport {
    private static final String FORM = "application/x-www-form-urlencoded; charset=utf-8";
    static final String THROTTLED = "RequestLimitExceeded";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_ATTEMPTS = 6;

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5))
            .build();
    private final URI api;
    private final Credentials credentials;
    private final AwsSigner signer;
    private final Ec2Client.Clocks clocks;

    Ec2Transport(CloudProfile profile, Credentials credentials, Ec2Client.Clocks clocks) {
        this.api = URI.create(profile.api());
        this.credentials = credentials;
        this.signer = new AwsSigner(credentials, profile.region() + "/ec2");
        this.clocks = clocks;
    }

    /**
     * Sends a call and returns the XML response.
     *
     * @throws Ec2Exception if the call fails
     */
    String send(Map<String, String> call) {
        var body = call.entrySet().stream()
                .map(it -> it.getKey() + "=" + URLEncoder.encode(it.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
        try {
            return send(call.getOrDefault("Action", ""), body);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Ec2Exception("interrupted while calling the cloud API", "", false);
        }
    }

    private String send(String action, String body) throws InterruptedException {
        boolean noEffect = true;
        for (int tries = 1; ; tries++) {
            try {
                var response = http.send(signed(body), BodyHandlers.ofString());
                if (response.statusCode() == 200) {
                    return response.body();
                }
                var error = Ec2Responses.errorText(response.body());
                var code = error.split(":", 2)[0];
                boolean hasFailed = response.statusCode() >= 500 && !code.equals(THROTTLED);
                noEffect &= !hasFailed;
                if (tries == MAX_ATTEMPTS || !(hasFailed || code.equals(THROTTLED))) {
                    throw new Ec2Exception("the cloud refuses %s: %s".formatted(action, error), code, noEffect);
                }
            } catch (IOException e) {
                noEffect &= e instanceof ConnectException || e instanceof HttpConnectTimeoutException;
                if (tries == MAX_ATTEMPTS) {
                    throw new Ec2Exception(
                            "the cloud at %s cannot be reached: %s".formatted(api, IoErrors.describe(e)), "", noEffect);
                }
            }
            clocks.time().pause(Duration.ofSeconds(1L << (tries - 1)));
        }
    }

    private HttpRequest signed(String body) {
        var headers = new TreeMap<String, String>();
        headers.put("content-type", FORM);
        headers.put("x-amz-date", AwsSigner.date(clocks.now().instant()));
        if (!credentials.session().isEmpty()) {
            headers.put("x-amz-security-token", credentials.session());
        }
        var request = HttpRequest.newBuilder(api).timeout(TIMEOUT).POST(BodyPublishers.ofString(body));
        headers.forEach(request::header);
        headers.put("host", host(api));
        var path = api.getRawPath().isEmpty() ? "/" : api.getRawPath();
        var signed = new AwsSigner.Request("POST", path, "", headers, body);
        return request.header("Authorization", signer.sign(signed)).build();
    }

    /** The {@code Host} header as Java's client sends it: without the scheme's default port. */
    static String host(URI api) {
        int defaultPort = api.getScheme().equals("https") ? 443 : 80;
        return api.getPort() == defaultPort ? api.getHost() : api.getAuthority();
    }
}
