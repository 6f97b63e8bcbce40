package io.heliograph.client;

import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * How a client proves who it is, and whom it trusts. Immutable: files are read at once. No text of
 * it and no error has the token or the key.
 *
 * {@snippet :
 * Credentials credentials =
 *     Credentials.NONE.withTokenFile(Path.of("reader.token")).withAuthorities(Path.of("ca.pem"));
 * HeliographClient.connect("https://heliograph.example:4319", Options.DEFAULT, credentials);
 * }
 */
public final class Credentials {

  /** No token and no certificate; the authorities of the system. */
  public static final Credentials NONE = new Credentials(null, List.of(), List.of());

  private static final Pattern TOKEN = Pattern.compile("[!-~]+");

  private final @Nullable String token;
  private final List<TrustManager> authorities;
  private final List<KeyManager> certificate;

  private Credentials(
      @Nullable String token, List<TrustManager> authorities, List<KeyManager> certificate) {
    this.token = token;
    this.authorities = authorities;
    this.certificate = certificate;
  }

  /**
   * With a token that each call shows; white space around it is left out.
   *
   * @throws IllegalArgumentException if no header can hold it
   */
  public Credentials withToken(String secret) {
    String stripped = secret.strip();
    if (!TOKEN.matcher(stripped).matches()) {
      throw new IllegalArgumentException(
          "token: "
              + (stripped.isEmpty() ? "empty" : "has other characters")
              + " (expected: one word of printable ASCII)");
    }
    return new Credentials(stripped, authorities, certificate);
  }

  /** The same from a file that has nothing else. */
  public Credentials withTokenFile(Path file) throws IOException {
    try {
      return withToken(CredentialFiles.text(file));
    } catch (IllegalArgumentException e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    }
  }

  /**
   * Trusts the authorities in a file instead of the system's.
   *
   * @param file certificates as PEM
   */
  public Credentials withAuthorities(Path file) throws IOException {
    return new Credentials(token, CredentialFiles.authorities(file), certificate);
  }

  /**
   * With a certificate for a server that asks for one.
   *
   * @param chainFile the client's certificate and then those above it, as PEM
   * @param keyFile its private key as PEM, not encrypted: PKCS #8, PKCS #1 or SEC 1
   */
  public Credentials withCertificate(Path chainFile, Path keyFile) throws IOException {
    return new Credentials(token, authorities, CredentialFiles.certificate(chainFile, keyFile));
  }

  /** The value of the header Authorization. */
  Optional<String> authorization() {
    return Optional.ofNullable(token).map(secret -> "Bearer " + secret);
  }

  /** Whether it has something that only TLS has a use for. */
  boolean isForTls() {
    return !authorities.isEmpty() || !certificate.isEmpty();
  }

  ChannelCredentials tls() {
    TlsChannelCredentials.Builder tls = TlsChannelCredentials.newBuilder();
    if (!authorities.isEmpty()) {
      tls.trustManager(authorities.toArray(TrustManager[]::new));
    }
    if (!certificate.isEmpty()) {
      tls.keyManager(certificate.toArray(KeyManager[]::new));
    }
    return tls.build();
  }

  @Override
  public String toString() {
    return "Credentials[hasToken=%s, hasAuthorities=%s, hasCertificate=%s]"
        .formatted(token != null, !authorities.isEmpty(), !certificate.isEmpty());
  }
}
