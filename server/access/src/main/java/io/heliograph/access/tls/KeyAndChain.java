package io.heliograph.access.tls;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A private key and its certificate, which are known to belong together.
 *
 * @param chain the certificate, and after each one its issuer
 */
record KeyAndChain(PrivateKey key, List<X509Certificate> chain) {

  private static final Map<String, String> SIGNATURES =
      Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA");

  /** The certificates may be in any order; those outside the key's chain are dropped. */
  static KeyAndChain of(Pem certificateFile, Pem keyFile) {
    List<X509Certificate> certificates = certificateFile.certificates();
    Pem.Block block = keyFile.key();
    if (!List.of("PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY").contains(block.label)) {
      throw keyFile.error(
          "has a key in the unsupported format " + block.label, "PKCS #8, PKCS #1 or SEC 1");
    }
    byte[] bytes = keyFile.bytes(block);
    for (X509Certificate certificate : certificates) {
      PublicKey publicKey = certificate.getPublicKey();
      byte[] pkcs8 = block.label.equals("PRIVATE KEY") ? bytes : Pkcs8.around(bytes, publicKey);
      Optional<PrivateKey> key = matchingPrivateKey(pkcs8, publicKey);
      if (key.isPresent()) {
        return new KeyAndChain(key.get(), chain(certificate, certificates));
      }
    }
    String algorithm = certificates.getFirst().getPublicKey().getAlgorithm();
    if (!SIGNATURES.containsKey(algorithm)) {
      throw certificateFile.error("is for a key of type " + algorithm, "RSA or EC");
    }
    throw keyFile.error(
        "has a key that does not match the certificate",
        "the key of " + certificateFile.file().path());
  }

  /** Returns the private key if the public key verifies its signature. */
  private static Optional<PrivateKey> matchingPrivateKey(byte[] pkcs8, PublicKey publicKey) {
    String algorithm = SIGNATURES.get(publicKey.getAlgorithm());
    if (algorithm == null) {
      return Optional.empty();
    }
    try {
      PrivateKey key =
          KeyFactory.getInstance(publicKey.getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      Signature signature = Signature.getInstance(algorithm);
      signature.initSign(key);
      byte[] signed = signature.sign();
      signature.initVerify(publicKey);
      return signature.verify(signed) ? Optional.of(key) : Optional.empty();
    } catch (GeneralSecurityException | RuntimeException e) {
      // Invalid key parameters can also cause unchecked arithmetic exceptions.
      return Optional.empty();
    }
  }

  private static List<X509Certificate> chain(X509Certificate leaf, List<X509Certificate> all) {
    List<X509Certificate> chain = new ArrayList<>();
    Optional<X509Certificate> next = Optional.of(leaf);
    while (next.isPresent()) {
      X509Certificate last = next.get();
      chain.add(last);
      next =
          all.stream()
              .filter(c -> c.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
              .filter(c -> !chain.contains(c))
              .findFirst();
    }
    return List.copyOf(chain);
  }

  @Override
  public String toString() {
    return chain.getFirst().getSubjectX500Principal().getName();
  }
}
