package io.heliograph.testkit.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;

/**
 * A key and its certificate. Immutable.
 *
 * @param chain the certificate, followed by its intermediate CAs
 */
public record TestCertificate(PrivateKey key, List<X509Certificate> chain) {

  /** The files created by {@link #write}. */
  public record PemFiles(Path certificate, Path key) {}

  public X509Certificate certificate() {
    return chain.getFirst();
  }

  /** Returns the certificate chain in PEM format. */
  public String certificatePem() {
    StringBuilder text = new StringBuilder();
    try {
      for (X509Certificate certificate : chain) {
        text.append(pem("CERTIFICATE", certificate.getEncoded()));
      }
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException(e);
    }
    return text.toString();
  }

  /** Returns the private key in PKCS #8 PEM format. */
  public String keyPem() {
    return pem("PRIVATE KEY", key.getEncoded());
  }

  /** Writes NAME.crt and NAME.key, replacing existing files. */
  public PemFiles write(Path directory, String name) {
    return new PemFiles(
        write(directory.resolve(name + ".crt"), certificatePem(), directory),
        write(directory.resolve(name + ".key"), keyPem(), directory));
  }

  static Path write(Path file, String text, Path directory) {
    try {
      Files.createDirectories(directory);
      return Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** One block of a PEM file. */
  public static String pem(String label, byte[] der) {
    String lines = Base64.getMimeEncoder(64, "\n".getBytes(US_ASCII)).encodeToString(der);
    return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
  }

  @Override
  public String toString() {
    return certificate().getSubjectX500Principal().getName();
  }
}
