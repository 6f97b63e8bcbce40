package io.heliograph.server.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.log.LogPosition;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretsTest {

  private static final String TENANT = "default";

  @TempDir Path directory;
  private Path keyFile;
  private DocumentStore documents;
  private Secrets secrets;
  private long offset;

  @BeforeEach
  void open() {
    keyFile = directory.resolve("keys").resolve("secrets.key");
    documents = DocumentStore.open(directory.resolve("documents"), () -> 0);
    secrets = new Secrets(keyFile, documents, false);
  }

  @AfterEach
  void close() {
    documents.close();
  }

  private void put(String name, String json) {
    documents
        .consumer()
        .apply(
            new DocumentChange(DocumentKey.ofSecret(name), 0, "", json)
                .toFrame(TENANT, 1, new UUID(1, offset)),
            new LogPosition(0, offset++));
  }

  @Test
  void clusterMember_createsNoKey_andAcceptsOnlyTheClusterKey() throws Exception {
    Path own = directory.resolve("own.key");
    Secrets other = new Secrets(own, documents, true);
    assertThatThrownBy(() -> other.encrypt(TENANT, "token", "a"))
        .hasMessageContaining("secrets.key-file: missing file " + own);
    assertThat(own).doesNotExist();

    put("token", secrets.encrypt(TENANT, "token", "a"));
    Files.writeString(own, "0".repeat(64));
    assertThatThrownBy(() -> other.expand(TENANT, "${secret:token}"))
        .hasMessageContainingAll("secrets.key-file", "the same key on all servers");
    assertThatThrownBy(() -> other.encrypt(TENANT, "second", "b"))
        .hasMessageContainingAll("secrets.key-file", "does not contain the key");

    Files.write(own, Files.readAllBytes(keyFile));
    put("second", other.encrypt(TENANT, "second", "b"));
    assertThat(secrets.expand(TENANT, "${secret:second}") + other.expand(TENANT, "${secret:token}"))
        .isEqualTo("ba");
  }

  @Test
  void value_replacesItsReference_andIsStoredEncrypted() {
    String json = secrets.encrypt(TENANT, "token", "T0$KEN\\1");
    assertThat(json).doesNotContain("T0$KEN");
    assertThat(secrets.encrypt(TENANT, "token", "T0$KEN\\1")).isNotEqualTo(json);
    put("token", json);

    assertThat(secrets.expand(TENANT, "http://a/${secret:token}?x=${secret:token}"))
        .isEqualTo("http://a/T0$KEN\\1?x=T0$KEN\\1");
    assertThat(secrets.expand(TENANT, "http://a/")).isEqualTo("http://a/");
    assertThatThrownBy(() -> secrets.expand(TENANT, "${secret:other}"))
        .hasMessageStartingWith("secret other: not found");
  }

  @Test
  void value_movedToAnotherName_isNotRead() {
    put("other", secrets.encrypt(TENANT, "token", "T0KEN"));
    assertThatThrownBy(() -> secrets.expand(TENANT, "${secret:other}"))
        .hasMessage("secret other: corrupt, or copied from a secret with another name");
  }

  @Test
  void unreadableKeyFile_isNotReportedAsLost() throws Exception {
    Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));
    put("token", secrets.encrypt(TENANT, "token", "T0KEN"));

    Blocker problem = new Secrets(loop, documents, false).keyProblem().orElseThrow();

    assertThat(problem.message())
        .contains("too many levels of symbolic links")
        .doesNotContain("delete", "missing");
  }

  @Test
  void lostOrWrongKeyFile_isNamed() throws Exception {
    put("token", secrets.encrypt(TENANT, "token", "T0KEN"));
    String key = Files.readString(keyFile);

    Files.delete(keyFile);
    assertThatThrownBy(() -> secrets.expand(TENANT, "${secret:token}"))
        .hasMessage("secret token: its key file is missing: " + keyFile);
    assertThatThrownBy(() -> secrets.encrypt(TENANT, "b", "c"))
        .hasMessageStartingWith("FAILED_PRECONDITION: secrets.key-file: missing file " + keyFile);

    Files.writeString(keyFile, "0".repeat(64));
    assertThatThrownBy(() -> secrets.expand(TENANT, "${secret:token}"))
        .hasMessage(
            "secret token: encrypted with a different key from the one in secrets.key-file "
                + keyFile);
    Files.writeString(keyFile, "hello");
    assertThatThrownBy(() -> secrets.expand(TENANT, "${secret:token}"))
        .hasMessageContaining("does not contain a valid key (expected: 64 hexadecimal digits)");

    Files.writeString(keyFile, key);
    assertThat(secrets.expand(TENANT, "${secret:token}")).isEqualTo("T0KEN");
  }
}
