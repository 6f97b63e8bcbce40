package io.heliograph.cli.option;

import io.heliograph.client.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The token and TLS options. No option takes the token itself, because all local users can see a
 * process's arguments.
 */
final class CredentialOptions {

  private static final String TOKEN = "HELIOGRAPH_TOKEN";
  private static final String CA_FILE = "HELIOGRAPH_CA_FILE";

  private final Environment.Variables variables;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "file with the token (else $" + TOKEN + ")")
  private @Nullable Path tokenFile;

  @Option(
      names = "--ca-file",
      paramLabel = "FILE",
      description =
          "CA certificates to trust, as PEM (default: $" + CA_FILE + ", else the system's)")
  private @Nullable Path caFile;

  @Option(
      names = "--certificate-file",
      paramLabel = "FILE",
      description = "client certificate for mutual TLS (mTLS), as PEM")
  private @Nullable Path certificateFile;

  @Option(
      names = "--key-file",
      paramLabel = "FILE",
      description =
          "private key of the client certificate, as PEM (default: in the certificate's file)")
  private @Nullable Path keyFile;

  CredentialOptions(Environment.Variables variables) {
    this.variables = variables;
  }

  /** Reads the token and the TLS credentials. */
  Credentials read() throws IOException {
    Credentials tls = readWithoutToken();
    if (tokenFile != null) {
      return tls.withTokenFile(tokenFile);
    }
    try {
      return variables.find(TOKEN).map(tls::withToken).orElse(tls);
    } catch (IllegalArgumentException e) {
      throw new IOException(TOKEN + ": " + e.getMessage(), e);
    }
  }

  Credentials readWithoutToken() throws IOException {
    Optional<Path> caCertificateFile = caCertificateFile();
    Credentials trusting =
        caCertificateFile.isEmpty()
            ? Credentials.NONE
            : Credentials.NONE.withAuthorities(caCertificateFile.get());
    if (certificateFile != null) {
      return trusting.withCertificate(certificateFile, keyFile == null ? certificateFile : keyFile);
    }
    if (keyFile != null) {
      throw new IOException("--key-file requires --certificate-file");
    }
    return trusting;
  }

  boolean hasToken() {
    return tokenFile != null || variables.find(TOKEN).isPresent();
  }

  /** Returns whether a CA file or client certificate is set, which implies TLS. */
  boolean isForTls() {
    return caCertificateFile().isPresent() || certificateFile != null;
  }

  private Optional<Path> caCertificateFile() {
    return Optional.ofNullable(caFile).or(() -> variables.find(CA_FILE).map(Path::of));
  }
}
