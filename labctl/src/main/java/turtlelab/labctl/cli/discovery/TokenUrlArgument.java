package turtlelab.labctl.cli.discovery;

import java.io.IOException;
import picocli.CommandLine.Parameters;
import turtlelab.common.base.IoErrors;
import turtlelab.common.discovery.DiscoveryUrl;
import turtlelab.common.discovery.RegistryException;
import turtlelab.common.discovery.V2DiscoveryRegistry;
import turtlelab.drivers.exec.LabException;

/** An argument that names a discovery token. */
final class TokenUrlArgument {

    @Parameters(index = "0", paramLabel = "URL", description = "The token's URL.")
    private String url = "";

    /** A request to the discovery service. */
    interface Call<T> {
        T execute(V2DiscoveryRegistry registry) throws IOException, RegistryException;
    }

    DiscoveryUrl url() {
        try {
            return DiscoveryUrl.parse(url);
        } catch (IllegalArgumentException e) {
            throw new LabException(LabException.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
        }
    }

    <T> T execute(Call<T> call) {
        try {
            return call.execute(new V2DiscoveryRegistry(url()));
        } catch (IOException e) {
            throw failed(IoErrors.describe(e), e);
        } catch (RegistryException e) {
            throw failed(String.valueOf(e.getMessage()), e);
        }
    }

    private LabException failed(String why, Exception cause) {
        return new LabException(LabException.Kind.UNAVAILABLE, "%s: %s".formatted(url, why), cause);
    }
}
