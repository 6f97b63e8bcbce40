package io.heliograph.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Collections;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaRuntimeTest {

  private static final String STORE = "lib/security/cacerts";
  private static final Path REAL_STORE = Path.of(System.getProperty("java.home"), STORE);

  @TempDir Path jdk;
  @TempDir Path runtime;
  @TempDir Path publicAuthorities;

  /** The runtime trusts all that this JDK does; only the first of them is public. */
  @BeforeEach
  void link() throws IOException, GeneralSecurityException {
    Files.createDirectories(jdk.resolve(STORE).getParent());
    Files.createDirectories(runtime.resolve(STORE).getParent());
    Files.write(runtime.resolve(STORE), Files.readAllBytes(REAL_STORE));
    Files.write(publicAuthorities.resolve("public.crt"), first(REAL_STORE).getEncoded());
  }

  @Test
  void system_trust_store_is_replaced_by_the_public_cas()
      throws IOException, GeneralSecurityException {
    Files.createSymbolicLink(jdk.resolve(STORE), Files.copy(REAL_STORE, jdk.resolve("machine")));

    JavaRuntime.dropLocalAuthorities(jdk, publicAuthorities, runtime);

    assertThat(read(runtime.resolve(STORE)).size()).isOne();
    assertThat(first(runtime.resolve(STORE))).isEqualTo(first(REAL_STORE));
  }

  @Test
  void trust_store_of_the_jdk_is_kept() throws IOException {
    Files.copy(REAL_STORE, jdk.resolve(STORE));

    JavaRuntime.dropLocalAuthorities(jdk, publicAuthorities, runtime);

    assertThat(runtime.resolve(STORE)).hasSameBinaryContentAs(REAL_STORE);
  }

  private static Certificate first(Path file) throws IOException, GeneralSecurityException {
    KeyStore store = read(file);
    return store.getCertificate(Collections.min(Collections.list(store.aliases())));
  }

  private static KeyStore read(Path file) throws IOException, GeneralSecurityException {
    return KeyStore.getInstance(file.toFile(), (char[]) null);
  }
}
