package io.heliograph.testkit.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory certificate authority (CA). Its certificates (RFC 5280) are valid from yesterday for
 * a year, and their keys are on the curve P-256. Thread-safe.
 *
 * {@snippet :
 * TestCa authority = TestCa.create("test");
 * Path trusted = authority.write(directory, "ca");
 * TestCertificate.PemFiles server = authority.server().write(directory, "server");
 * HttpClient.newBuilder().sslContext(authority.context(authority.client("agent")));
 * }
 */
public final class TestCa {

  /** An extension of a certificate. */
  private record CertificateExtension(
      ASN1ObjectIdentifier type, boolean isCritical, ASN1Encodable value) {}

  private record Validity(Instant from, Instant until) {

    static Validity current() {
      Instant now = Instant.now();
      return new Validity(now.minus(Duration.ofDays(1)), now.plus(Duration.ofDays(365)));
    }
  }

  private static final AtomicLong SERIALS = new AtomicLong();

  private final String name;
  private final KeyPair keys;
  private final X509Certificate certificate;
  private final List<X509Certificate> intermediates = new ArrayList<>();

  private TestCa(String name, @Nullable TestCa parent) {
    this.name = name;
    this.keys = keys("EC");
    this.certificate =
        sign(
            parent == null ? name : parent.name,
            parent == null ? keys : parent.keys,
            name,
            keys.getPublic(),
            Validity.current(),
            new CertificateExtension(Extension.basicConstraints, true, new BasicConstraints(true)),
            new CertificateExtension(
                Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign)));
    if (parent != null) {
      intermediates.add(certificate);
      intermediates.addAll(parent.intermediates);
    }
  }

  /** Creates a root CA. */
  public static TestCa create(String name) {
    return new TestCa(name, null);
  }

  /** Creates an intermediate CA signed by this one. */
  public TestCa intermediate(String name) {
    return new TestCa(name, this);
  }

  public X509Certificate certificate() {
    return certificate;
  }

  public String certificatePem() {
    return new TestCertificate(keys.getPrivate(), List.of(certificate)).certificatePem();
  }

  /** Writes the CA's certificate to NAME.crt. */
  public Path write(Path directory, String name) {
    return TestCertificate.write(directory.resolve(name + ".crt"), certificatePem(), directory);
  }

  /**
   * Issues a certificate for localhost, 127.0.0.1 and ::1. Also valid for client authentication.
   */
  public TestCertificate server() {
    return server("localhost", "127.0.0.1", "::1");
  }

  /**
   * Issues a certificate for the given names and addresses. Also valid for client authentication.
   */
  public TestCertificate server(String... hosts) {
    Validity current = Validity.current();
    return server("EC", current.from(), current.until(), hosts);
  }

  /**
   * @param algorithm the key algorithm: {@code EC}, {@code RSA} or another that Java supports
   */
  public TestCertificate server(String algorithm, Instant from, Instant until, String... hosts) {
    GeneralName[] names = Arrays.stream(hosts).map(TestCa::generalName).toArray(GeneralName[]::new);
    return issue(
        hosts[0],
        keys(algorithm),
        new Validity(from, until),
        purposes(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth),
        new CertificateExtension(Extension.subjectAlternativeName, false, new GeneralNames(names)));
  }

  /** Issues a certificate for client authentication only. */
  public TestCertificate client(String name) {
    return issue(name, keys("EC"), Validity.current(), purposes(KeyPurposeId.id_kp_clientAuth));
  }

  /** Returns a context that trusts only this CA and presents no certificate. */
  public SSLContext context() {
    return context(null);
  }

  /** Returns a client or server context that trusts only this CA and presents {@code own}. */
  public SSLContext context(@Nullable TestCertificate own) {
    try {
      char[] none = {};
      KeyStore trusted = KeyStore.getInstance("JKS");
      trusted.load(null, null);
      trusted.setCertificateEntry("authority", certificate);
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(trusted);
      KeyStore keyStore = KeyStore.getInstance("JKS");
      keyStore.load(null, null);
      if (own != null) {
        keyStore.setKeyEntry("own", own.key(), none, own.chain().toArray(X509Certificate[]::new));
      }
      KeyManagerFactory managers = KeyManagerFactory.getInstance("SunX509");
      managers.init(keyStore, none);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(managers.getKeyManagers(), trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private TestCertificate issue(
      String subject, KeyPair pair, Validity valid, CertificateExtension... extensions) {
    List<X509Certificate> chain = new ArrayList<>(intermediates);
    chain.addFirst(sign(name, keys, subject, pair.getPublic(), valid, extensions));
    return new TestCertificate(pair.getPrivate(), List.copyOf(chain));
  }

  private static X509Certificate sign(
      String issuer,
      KeyPair issuerKeys,
      String subject,
      PublicKey key,
      Validity validity,
      CertificateExtension... extensions) {
    try {
      X509v3CertificateBuilder builder =
          new JcaX509v3CertificateBuilder(
              new X500Principal("CN=" + issuer),
              BigInteger.valueOf(SERIALS.incrementAndGet()),
              Date.from(validity.from()),
              Date.from(validity.until()),
              new X500Principal("CN=" + subject),
              key);
      for (CertificateExtension extension : extensions) {
        builder.addExtension(extension.type(), extension.isCritical(), extension.value());
      }
      // Strict verifiers, such as Python's, require the subject and authority key identifiers.
      JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
      builder.addExtension(
          Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(key));
      builder.addExtension(
          Extension.authorityKeyIdentifier,
          false,
          identifiers.createAuthorityKeyIdentifier(issuerKeys.getPublic()));
      return new JcaX509CertificateConverter()
          .getCertificate(
              builder.build(
                  new JcaContentSignerBuilder("SHA256withECDSA").build(issuerKeys.getPrivate())));
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static CertificateExtension purposes(KeyPurposeId... purposes) {
    return new CertificateExtension(
        Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
  }

  private static GeneralName generalName(String host) {
    return new GeneralName(
        IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
  }

  private static KeyPair keys(String algorithm) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
      if (algorithm.equals("EC") || algorithm.equals("RSA")) {
        generator.initialize(algorithm.equals("EC") ? 256 : 2_048);
      }
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
