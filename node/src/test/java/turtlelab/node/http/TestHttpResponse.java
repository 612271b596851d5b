package turtlelab.node.http;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import turtlelab.common.base.TestTimeouts;

/** One HTTP exchange, as a client sees it. */
record TestHttpResponse(HttpResponse<String> response) {
    private static final HttpClient CLIENT = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TestTimeouts.ofSeconds(30))
            .build();

    static TestHttpResponse get(String url) throws IOException, InterruptedException {
        return of("GET", url, "");
    }

    static TestHttpResponse of(String method, String url, String body) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url))
                .timeout(TestTimeouts.ofSeconds(20))
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        return new TestHttpResponse(CLIENT.send(request.build(), BodyHandlers.ofString()));
    }

    int status() {
        return response.statusCode();
    }

    String body() {
        return response.body();
    }

    String header(String name) {
        return response.headers().firstValue(name).orElse("");
    }
}
