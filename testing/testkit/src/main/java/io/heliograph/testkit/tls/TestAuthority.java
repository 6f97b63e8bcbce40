package io.heliograph.testkit.tls;

import static io.heliograph.testkit.tls.Der.hex;
import static io.heliograph.testkit.tls.Der.oid;
import static io.heliograph.testkit.tls.Der.sequence;
import static io.heliograph.testkit.tls.Der.value;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * A certificate authority that lives in memory. Its certificates (RFC 5280) are valid from
 * yesterday for a year, and their keys are on the curve P-256. Thread-safe.
 *
 * {@snippet :
 * TestAuthority authority = TestAuthority.create("test");
 * Path trusted = authority.write(directory, "ca");
 * TestCertificate.PemFiles server = authority.server().write(directory, "server");
 * HttpClient.newBuilder().sslContext(authority.context(authority.client("agent")));
 * }
 */
public final class TestAuthority {

  private static final byte[] ECDSA_WITH_SHA256 = sequence(oid("2a8648ce3d040302"));
  private static final byte[] SERVER_AUTH = oid("2b06010505070301");
  private static final byte[] CLIENT_AUTH = oid("2b06010505070302");
  private static final byte[] TRUE = hex("0101ff");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final AtomicLong SERIALS = new AtomicLong();

  private final String name;
  private final KeyPair keys;
  private final X509Certificate certificate;
  private final List<X509Certificate> intermediates = new ArrayList<>();

  private TestAuthority(String name, @Nullable TestAuthority parent) {
    this.name = name;
    this.keys = keys("EC");
    Instant now = Instant.now();
    this.certificate =
        sign(
            parent == null ? name : parent.name,
            parent == null ? keys : parent.keys,
            name,
            keys.getPublic(),
            validity(now.minus(Duration.ofDays(1)), now.plus(Duration.ofDays(365))),
            // Basic constraints: an authority. Key usage: signs certificates and revocations.
            sequence(oid("551d13"), TRUE, value(Der.OCTET_STRING, sequence(TRUE))),
            sequence(oid("551d0f"), TRUE, value(Der.OCTET_STRING, hex("03020106"))));
    if (parent != null) {
      intermediates.add(certificate);
      intermediates.addAll(parent.intermediates);
    }
  }

  /** A root. */
  public static TestAuthority create(String name) {
    return new TestAuthority(name, null);
  }

  /** An authority below this one. */
  public TestAuthority intermediate(String name) {
    return new TestAuthority(name, this);
  }

  public X509Certificate certificate() {
    return certificate;
  }

  public String certificatePem() {
    return new TestCertificate(keys.getPrivate(), List.of(certificate)).certificatePem();
  }

  /** Writes its certificate as NAME.crt. */
  public Path write(Path directory, String name) {
    return TestCertificate.write(directory.resolve(name + ".crt"), certificatePem(), directory);
  }

  /** For localhost, 127.0.0.1 and ::1; good for a client too. */
  public TestCertificate server() {
    return server("localhost", "127.0.0.1", "::1");
  }

  /** For these names and addresses; good for a client too. */
  public TestCertificate server(String... hosts) {
    Instant now = Instant.now();
    return server("EC", now.minus(Duration.ofDays(1)), now.plus(Duration.ofDays(365)), hosts);
  }

  /**
   * @param algorithm of the key: {@code EC}, {@code RSA} or another that Java makes
   */
  public TestCertificate server(String algorithm, Instant from, Instant until, String... hosts) {
    byte[][] names = Arrays.stream(hosts).map(TestAuthority::generalName).toArray(byte[][]::new);
    return issue(
        hosts[0],
        keys(algorithm),
        validity(from, until),
        extension("551d25", sequence(SERVER_AUTH, CLIENT_AUTH)),
        extension("551d11", sequence(names)));
  }

  /** For a client only. */
  public TestCertificate client(String name) {
    Instant now = Instant.now();
    return issue(
        name,
        keys("EC"),
        validity(now.minus(Duration.ofDays(1)), now.plus(Duration.ofDays(365))),
        extension("551d25", sequence(CLIENT_AUTH)));
  }

  /** Trusts this authority alone, and shows nothing. */
  public SSLContext context() {
    return context(null);
  }

  /** Trusts this authority alone; for a client or a server that shows {@code own}. */
  public SSLContext context(@Nullable TestCertificate own) {
    try {
      char[] none = {};
      KeyStore trusted = KeyStore.getInstance("JKS");
      trusted.load(null, null);
      trusted.setCertificateEntry("authority", certificate);
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(trusted);
      KeyStore shown = KeyStore.getInstance("JKS");
      shown.load(null, null);
      if (own != null) {
        shown.setKeyEntry("own", own.key(), none, own.chain().toArray(X509Certificate[]::new));
      }
      KeyManagerFactory managers = KeyManagerFactory.getInstance("SunX509");
      managers.init(shown, none);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(managers.getKeyManagers(), trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private TestCertificate issue(String subject, KeyPair pair, byte[] valid, byte[]... extensions) {
    List<X509Certificate> chain = new ArrayList<>(intermediates);
    chain.addFirst(sign(name, keys, subject, pair.getPublic(), valid, extensions));
    return new TestCertificate(pair.getPrivate(), List.copyOf(chain));
  }

  private static X509Certificate sign(
      String issuer,
      KeyPair issuerKeys,
      String subject,
      PublicKey key,
      byte[] validity,
      byte[]... extensions) {
    try {
      // Strict verifiers, such as Python's, want the identifiers of both keys.
      List<byte[]> all = new ArrayList<>(List.of(extensions));
      all.add(extension("551d0e", value(Der.OCTET_STRING, identifier(key))));
      all.add(extension("551d23", sequence(value(0x80, identifier(issuerKeys.getPublic())))));
      byte[] signed =
          sequence(
              value(0xa0, Der.integer(2)),
              Der.integer(SERIALS.incrementAndGet()),
              ECDSA_WITH_SHA256,
              new X500Principal("CN=" + issuer).getEncoded(),
              validity,
              new X500Principal("CN=" + subject).getEncoded(),
              key.getEncoded(),
              value(0xa3, sequence(all.toArray(byte[][]::new))));
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(issuerKeys.getPrivate());
      signature.update(signed);
      byte[] whole =
          sequence(signed, ECDSA_WITH_SHA256, value(Der.BIT_STRING, hex("00"), signature.sign()));
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(whole));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static byte[] identifier(PublicKey key) throws GeneralSecurityException {
    return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), 20);
  }

  private static byte[] extension(String id, byte[] content) {
    return sequence(oid(id), value(Der.OCTET_STRING, content));
  }

  private static byte[] generalName(String host) {
    return host.contains(":") || host.matches("[0-9.]+")
        ? value(0x87, InetAddress.ofLiteral(host).getAddress())
        : value(0x82, host.getBytes(US_ASCII));
  }

  private static byte[] validity(Instant from, Instant until) {
    return sequence(
        value(Der.UTC_TIME, TIME.format(from).getBytes(US_ASCII)),
        value(Der.UTC_TIME, TIME.format(until).getBytes(US_ASCII)));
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
