package io.heliograph.access.tls;

import static io.heliograph.testkit.tls.TestCertificate.pem;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.tls.TestCa;
import io.heliograph.testkit.tls.TestCertificate;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.interfaces.ECPrivateKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys and certificates in real-world formats. */
final class KeyAndChainTest {

  private static final TestCa ROOT = TestCa.create("root");
  private static final TestCertificate EC = ROOT.intermediate("below").server();
  private static final TestCertificate RSA = ROOT.server("RSA", Instant.EPOCH, Instant.EPOCH, "a");

  @Test
  @Tag("slow")
  void keys_areReadInAllThreeForms_andServe() {
    Map.of(EC.keyPem(), EC, sec1(), EC, RSA.keyPem(), RSA, pkcs1(), RSA)
        .forEach((key, own) -> {
          ServerContexts made =
              new ServerContexts(List.of(text("crt", own.certificatePem()), text("key", key)));
          assertThat(made.identity.chain()).isEqualTo(own.chain());
        });
  }

  @Test
  void oneFile_inAnyOrder_isReadAsItWasSaved(@TempDir Path directory) throws IOException {
    String all =
        "\uFEFF"
            + ROOT.certificatePem()
            + "Bag Attributes: gr\u00fcn\n"
            + new TestCertificate(EC.key(), EC.chain().reversed()).certificatePem()
            + RSA.certificatePem()
            + pem("EC PARAMETERS", HexFormat.of().parseHex("06082a8648ce3d030107"))
            + sec1().strip();
    for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
      Path file = Files.writeString(directory.resolve("all"), all.replace("\n", "\r\n"), charset);
      Pem pem = new PemFile("all", file).read();

      assertThat(KeyAndChain.of(pem, pem).chain())
          .containsExactly(EC.certificate(), EC.chain().getLast(), ROOT.certificate());
    }
  }

  @Test
  void unusableFile_isReported() {
    String chain = EC.certificatePem();
    TestCertificate edwards = ROOT.server("Ed25519", Instant.EPOCH, Instant.EPOCH, "a");
    String oldEncrypted =
        pkcs1().replaceFirst("\n", "\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\n");

    assertRejected(chain, pem("ENCRYPTED PRIVATE KEY", new byte[9]), "key has an encrypted key");
    assertRejected(chain, oldEncrypted, "key has an encrypted key");
    assertRejected(
        chain, pem("OPENSSH PRIVATE KEY", new byte[9]), "key has a key in the unsupported format");
    assertRejected(chain, ROOT.server().keyPem(), "key has a key that does not match");
    assertRejected(chain, pkcs1(), "key has a key that does not match");
    assertRejected(chain, chain, "key has no private key");
    assertRejected(EC.keyPem(), EC.keyPem(), "crt has no certificate");
    assertRejected(chain.substring(0, chain.length() - 40), EC.keyPem(), "crt is truncated");
    assertRejected(chain + "-----BEGIN CERTI", EC.keyPem(), "crt is truncated");
    assertRejected(edwards.certificatePem(), edwards.keyPem(), "crt is for a key of type EdDSA");
  }

  @Test
  void corruptFiles_areReadOrRejectedInOneLine() {
    SplittableRandom random = Seeds.random("IdentityTest");
    String whole = EC.certificatePem() + sec1();
    int rejected = 0;
    for (int i = 0; i < 500; i++) {
      StringBuilder corrupt = new StringBuilder(whole);
      int at = random.nextInt(whole.length());
      switch (random.nextInt(3)) {
        case 0 -> corrupt.setLength(at);
        case 1 -> corrupt.delete(at, at + random.nextInt(80));
        default -> corrupt.setCharAt(at, (char) random.nextInt(128));
      }
      Pem pem = text("all", corrupt.toString());
      try {
        assertThat(KeyAndChain.of(pem, pem).chain().getFirst().getPublicKey())
            .isEqualTo(EC.certificate().getPublicKey());
      } catch (TlsFileException e) {
        assertThat(e.getMessage()).matches("s: all .{1,60} \\(expected: .{1,60}\\)");
        rejected++;
      }
    }
    assertThat(rejected).isGreaterThan(250);
  }

  private static void assertRejected(String certificate, String key, String message) {
    assertThatThrownBy(() -> KeyAndChain.of(text("crt", certificate), text("key", key)))
        .isInstanceOf(TlsFileException.class)
        .hasMessageStartingWith("s: " + message);
  }

  private static Pem text(String name, String text) {
    return new Pem(new PemFile("s", Path.of(name)), text);
  }

  /** RFC 5915, with the curve and the public key, as OpenSSL writes it. */
  private static String sec1() {
    String info = HexFormat.of().formatHex(EC.certificate().getPublicKey().getEncoded());
    String der =
        "30770201010420%064x".formatted(((ECPrivateKey) EC.key()).getS())
            + "a00a06082a8648ce3d030107"
            + "a144034200"
            + info.substring(info.length() - 130);
    return pem("EC PRIVATE KEY", HexFormat.of().parseHex(der));
  }

  /** The envelope of a key of 2,048 bits has 26 bytes. */
  private static String pkcs1() {
    byte[] pkcs8 = RSA.key().getEncoded();
    return pem("RSA PRIVATE KEY", Arrays.copyOfRange(pkcs8, 26, pkcs8.length));
  }
}
