package io.heliograph.cli.rollout;

import com.google.common.net.HostAndPort;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import picocli.CommandLine.Option;

/** How a Job reaches the Kubernetes API. The defaults are those of any pod. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class KubernetesOptions {

  @Option(names = "--api-host", defaultValue = "${env:KUBERNETES_SERVICE_HOST}")
  private String host;

  @Option(names = "--api-port", defaultValue = "${env:KUBERNETES_SERVICE_PORT}")
  private int port;

  @Option(names = "--account", defaultValue = "/var/run/secrets/kubernetes.io/serviceaccount")
  private Path account;

  KubernetesApi open() throws IOException, GeneralSecurityException {
    return KubernetesApi.open(HostAndPort.fromParts(host, port), account);
  }
}
