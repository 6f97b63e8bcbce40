package io.heliograph.cli.option;

import io.grpc.Status;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Suggests a fix for an authentication, authorization or TLS failure. Immutable.
 *
 * @param address the server's {@code HOST:PORT}
 * @param isTls whether the client used TLS
 * @param hasToken whether the client sent a token
 */
public record Advice(String address, boolean isTls, boolean hasToken) {

  private static final String CERTIFICATE = "--certificate-file and --key-file";

  /** Returns one line of advice, or empty if the call failed for another reason. */
  public Optional<String> on(Status status) {
    String description =
        Objects.requireNonNullElse(status.getDescription(), status.getCode().name());
    return switch (status.getCode()) {
      case UNAUTHENTICATED ->
          Optional.of(
              hasToken
                  ? server("rejected the token: it is invalid, revoked or expired")
                      + " (create a new one with heliograph tokens create)"
                  : server("requires a token")
                      + " (set HELIOGRAPH_TOKEN or pass --token-file; the initial token is "
                      + "admin.token in the server's data directory)");
      case PERMISSION_DENIED ->
          Optional.of(
              "permission denied: "
                  + description
                  + " (heliograph whoami shows the token's permissions; --tenant selects one of "
                  + "its tenants)");
      case UNAVAILABLE, INTERNAL, UNKNOWN -> onConnection(description, causes(status));
      default -> Optional.empty();
    };
  }

  private Optional<String> onConnection(String description, List<Throwable> causes) {
    if (has(causes, ConnectException.class)
        || has(causes, NoRouteToHostException.class)
        || has(causes, UnknownHostException.class)
        || (causes.isEmpty() && !description.startsWith("Network closed"))) {
      return Optional.empty();
    }
    if (!isTls) {
      return Optional.of(
          server("closed the connection")
              + " (it may be overloaded or restarting; if it uses TLS: --server https://"
              + address
              + ")");
    }
    String reason = causes.isEmpty() ? description : String.valueOf(causes.getLast().getMessage());
    if (has(causes, CertificateException.class)) {
      return Optional.of(
          server("has a certificate that is not trusted: " + reason)
              + " (pass its CA certificate with --ca-file or HELIOGRAPH_CA_FILE; the host in "
              + "--server must match the certificate)");
    }
    if (reason.startsWith("not an SSL/TLS record") || reason.contains("WRONG_VERSION_NUMBER")) {
      return Optional.of(server("does not use TLS") + " (--server http://" + address + ")");
    }
    return Optional.of(
        server(
                has(causes, SSLException.class)
                    ? "aborted the TLS connection: " + reason
                    : "closed the connection")
            + " (it may be overloaded or restarting; if it requires a client certificate: "
            + CERTIFICATE
            + "; if it does not use TLS: --server http://"
            + address
            + ")");
  }

  private String server(String problem) {
    return "the server at " + address + " " + problem;
  }

  private static List<Throwable> causes(Status status) {
    return Stream.iterate(status.getCause(), Objects::nonNull, Throwable::getCause).toList();
  }

  private static boolean has(List<Throwable> causes, Class<? extends Throwable> kind) {
    return causes.stream().anyMatch(kind::isInstance);
  }
}
