package io.heliograph.alertingruntime.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.log.LogPosition;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.query.alert.AlertDocuments;
import io.heliograph.query.document.DocumentChanges;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only expands strings: no connection is opened. */
class SecretBindingsTest {

  private static final String TENANT = "default";
  private static final String BOUND = "bound to another address";
  private static final String GOOD = hook("https://good.example/a?t=${secret:t}");
  private static final String OTHER = hook("https://other.example/a?t=${secret:t}");

  private final Map<String, String> values = new HashMap<>();

  @TempDir Path directory;
  private DocumentStore documents;
  private SecretBindings bindings;
  private long offset;

  @BeforeEach
  void open() {
    documents = DocumentStore.open(directory, () -> 0);
    bindings =
        new SecretBindings(
            documents,
            this::apply,
            (_, text) -> SecretUse.expand(text, this::value),
            List.of("https://operator.example/${secret:operators}"));
  }

  @AfterEach
  void close() {
    documents.close();
  }

  private String value(String name) {
    String value = values.get(name);
    if (value == null) {
      throw new IllegalStateException("secret " + name + ": unknown");
    }
    return value;
  }

  private ChangeResult apply(String tenant, DocumentChange change, UUID id) {
    CompletableFuture<ChangeResult> verdict = documents.outcomes().await(id);
    documents
        .consumer()
        .apply(change.toFrame(tenant, offset + 1, id), new LogPosition(0, offset++));
    return verdict.join();
  }

  private void change(DocumentChanges changes, DocumentKey key, @Nullable String json)
      throws InterruptedException {
    long base = documents.newest(TENANT, key).map(DocumentVersion::version).orElse(0L);
    assertThat(changes.change(TENANT, new DocumentChange(key, base, "", json), UUID.randomUUID()))
        .isInstanceOf(ChangeResult.Done.class);
  }

  private void put(String name, String value) throws InterruptedException {
    change(bindings, DocumentKey.ofSecret(name), "{}");
    values.put(name, value);
  }

  private void save(String name, @Nullable String json) throws InterruptedException {
    change(bindings, new DocumentKey(AlertDocuments.RECEIVER, name, ""), json);
  }

  private static String hook(String url) {
    return "{\"url\": \"" + url + "\"}";
  }

  /** The URL that a request would go to. */
  private String url(String json) {
    SecretUse use = SecretUse.of(AlertDocuments.receiver(json));
    return bindings.expand(TENANT, use, use.url());
  }

  private void assertRejected(String json) {
    assertThatThrownBy(() -> url(json)).hasMessageContaining(BOUND);
    assertThatThrownBy(() -> save("new", json)).hasMessageContaining(BOUND);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"url\": \"https://other.example/a?t=${secret:t}\"}",
        "{\"url\": \"https://good.example/b?t=${secret:t}\"}",
        "{\"url\": \"http://good.example/a?t=${secret:t}\"}",
        "{\"url\": \"https://${secret:t}.other.example\"}",
        "{\"routingKey\": \"${secret:t}\"}",
        "{\"url\": \"smtp://other.example\", \"email\": {\"password\": \"${secret:t}\"}}"
      })
  void firstReceiver_bindsTheSecret_evenAfterItIsDeleted(String other) throws Exception {
    put("t", "T0KEN");
    assertThatThrownBy(() -> url(GOOD)).hasMessageContaining("save the receiver first");
    save("good", GOOD);
    assertThat(url(GOOD)).isEqualTo("https://good.example/a?t=T0KEN");
    assertRejected(other);
    assertThatThrownBy(() -> save("good", other)).hasMessageContaining(BOUND);

    save("good", null);
    assertRejected(other);
    save("again", GOOD);
  }

  @Test
  void receiversOfAnEarlierRelease_keepWorking_andBindTheSecret() throws Exception {
    String second = hook("https://second.example/${secret:t}");
    values.put("t", "T0KEN");
    change(this::apply, DocumentKey.ofSecret("t"), "{}");
    change(this::apply, new DocumentKey(AlertDocuments.RECEIVER, "good", ""), GOOD);
    change(this::apply, new DocumentKey(AlertDocuments.RECEIVER, "second", ""), second);
    assertThat(List.of(url(GOOD), url(second))).allMatch(url -> url.endsWith("T0KEN"));

    save("good", null);
    save("second", null);
    assertRejected(OTHER);
  }

  @Test
  void newValue_isBoundToTheReceiversThatNameIt() throws Exception {
    save("good", GOOD);
    put("t", "ONE");
    assertRejected(OTHER);
    put("t", "TWO");
    assertThat(url(GOOD)).endsWith("TWO");
    assertRejected(OTHER);

    change(bindings, DocumentKey.ofSecret("t"), null);
    save("other", OTHER);
    put("t", "THREE");
    assertThat(url(OTHER)).endsWith("THREE");
  }

  @Test
  void secretOfTheSettings_isBoundToThem() throws Exception {
    put("operators", "T0KEN");
    assertRejected(hook("https://other.example/${secret:operators}"));
  }

  @Test
  void replacingTheSecretWithTheHost_doesNotRedirectAnotherSecret() throws Exception {
    String pager = "{\"url\": \"${secret:base}\", \"routingKey\": \"${secret:t}\"}";
    save("pager", pager);
    put("t", "K3Y");
    put("base", "https://good.example/");
    assertThat(url(pager)).isEqualTo("https://good.example/");

    put("base", "https://other.example/");
    assertRejected(pager);
  }

  @Test
  void urlSecret_isBoundToThatUrl() throws Exception {
    put("url", "https://u:p@good.example");
    assertThat(url(hook("${secret:url}"))).isEqualTo("https://u:p@good.example");
    for (String other :
        List.of("https://other.example/?${secret:url}", "${secret:url}.other.example")) {
      assertThatThrownBy(() -> save("new", hook(other))).hasMessageContaining(BOUND);
    }
    save("path", hook("${secret:url}/path"));
  }

  @Test
  void clientSecret_isBoundToTheTokenUrlAndTheMailServer() throws Exception {
    String mail =
        """
        {"url": "smtp://mail.example", "email": {"to": ["a@x"], "oauth2":
         {"tokenUrl": "https://login.example", "clientSecret": "${secret:t}"}}}\
        """;
    put("t", "S3CRET");
    save("mail", mail);
    save("mail", mail.replace("a@x", "b@x"));
    assertRejected(mail.replace("login.", "other."));
    assertRejected(mail.replace("mail.", "other."));
  }
}
