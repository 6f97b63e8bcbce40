package io.heliograph.objectstore.s3;

import static io.heliograph.objectstore.s3.ScriptedServer.answer;
import static io.heliograph.objectstore.s3.ScriptedServer.error;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Throwables;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.CreateOnlyCheck;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.ObjectStoreConfig;
import io.heliograph.objectstore.ObjectStoreConfig.Credentials;
import io.heliograph.objectstore.TransientStoreException;
import io.heliograph.objectstore.UnsafeStoreException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the requests sent and the handling of unusual responses. */
final class S3ResponsesTest {

  private static final byte[] ABC = "abc".getBytes(US_ASCII);

  /** From the test suite of RFC 1321, in Base64. */
  private static final String MD5_OF_ABC = "kAFQmDzST7DWlj99KOF/cg==";

  private ScriptedServer server;
  private ObjectStore store;

  @BeforeEach
  void start() throws IOException {
    server = ScriptedServer.start();
    ObjectStoreConfig local = LocalS3.config(server.endpoint(), "s3://bucket/p");
    store = S3ObjectStore.open(local, new S3Limits(3, 1000, Duration.ofMinutes(2)));
  }

  @AfterEach
  void stop() {
    store.close();
    server.close();
  }

  @Test
  void create_sendsThePlainBodyWithItsChecksum() throws IOException {
    store.create("a%b", ABC);

    HttpExchange request = server.requests().getFirst();
    Headers headers = request.getRequestHeaders();
    assertThat(request.getRequestURI()).hasToString("/bucket/p/a%25b");
    assertThat(headers.getFirst("Content-MD5")).isEqualTo(MD5_OF_ABC);
    assertThat(headers.getFirst("Content-Length")).isEqualTo("3");
    assertThat(headers.getFirst("If-None-Match")).isEqualTo("*");
    assertThat(headers.keySet()).noneMatch(name -> name.matches("(?i)expect|.*(trailer|crc).*"));
  }

  @Test
  void create_thatMeetsAConflictOrAnError_failsAfterOneRequest() {
    server.follow(error(409, "ConditionalRequestConflict", "in progress"));
    assertThatIOException()
        .isThrownBy(() -> store.create("k", ABC))
        .withMessage(
            "cannot create s3://bucket/p/k: HTTP 409 ConditionalRequestConflict: in progress");
    server.follow(error(500, "InternalError", "try again"));
    assertThatIOException().isThrownBy(() -> store.create("k", ABC));

    assertThat(server.requests()).hasSize(2);
  }

  @Test
  void put_thatMeetsAnError_isRepeatedAndCountedTwice() throws IOException {
    server.follow(exchange -> answer(exchange, server.requests().size() == 1 ? 500 : 200, ""));

    store.put("k", Content.of(ABC));

    assertThat(store.requests().writes()).isEqualTo(2);
  }

  @Test
  void put_whosePartIsRejected_isAborted() {
    server.follow(exchange -> {
      switch (exchange.getRequestMethod()) {
        case "POST" -> answer(exchange, 200, "<Result><UploadId>u1</UploadId></Result>");
        case "PUT" -> error(400, "InvalidPart", "no").handle(exchange);
        default -> answer(exchange, 204, "");
      }
    });

    assertThatIOException().isThrownBy(() -> store.put("k", Content.of("abcd".getBytes(US_ASCII))));

    List<HttpExchange> requests = server.requests();
    assertThat(requests)
        .map(HttpExchange::getRequestMethod)
        .containsExactly("POST", "PUT", "DELETE");
    assertThat(requests.get(1).getRequestHeaders().getFirst("Content-MD5")).isEqualTo(MD5_OF_ABC);
    assertThat(requests.get(2).getRequestURI()).hasQuery("uploadId=u1");
  }

  @Test
  void read_fromAServerThatIgnoresRanges_fails() {
    server.follow(exchange -> answer(exchange, 200, "all of it"));

    assertThatIOException().isThrownBy(() -> store.read("k", 2, 3)).withMessageContaining("range");
  }

  @Test
  void get_ofATruncatedResponse_fails() {
    server.follow(exchange -> {
      exchange.sendResponseHeaders(200, 4);
      exchange.getResponseBody().write(ABC);
      exchange.getResponseBody().flush();
      throw new IOException("cuts the connection");
    });

    assertThatIOException().isThrownBy(() -> store.get("k"));
  }

  @Test
  void get_ofA404ThatIsNotS3s_isNotAMissingObject() {
    server.follow(exchange -> answer(exchange, 404, "no route"));

    assertThatIOException().isThrownBy(() -> store.get("k")).withMessageContaining("HTTP 404");
  }

  @Test
  void list_thatIsIncomplete_fails() {
    String truncated = "<IsTruncated>true</IsTruncated>";
    for (String page :
        List.of("", truncated, truncated + "<NextContinuationToken>t</NextContinuationToken>")) {
      server.follow(e -> answer(e, 200, "<ListBucketResult>" + page + "</ListBucketResult>"));
      assertThatIOException().isThrownBy(() -> store.list("")).withMessageContaining("expected");
    }
  }

  @Test
  void failures_whoseServerEchoesTheKeys_doNotRevealThem() {
    server.follow(error(403, "InvalidAccessKeyId", LocalS3.ACCESS_KEY + " " + LocalS3.SECRET_KEY));

    assertThatIOException()
        .isThrownBy(() -> store.delete("k"))
        .extracting(Throwables::getStackTraceAsString)
        .asString()
        .contains("InvalidAccessKeyId")
        .doesNotContain(LocalS3.ACCESS_KEY, LocalS3.SECRET_KEY);
  }

  @Test
  void check_ofAServerWithoutConditions_rejectsIt() {
    server.follow(error(501, "NotImplemented", "If-None-Match"));

    assertThatThrownBy(() -> CreateOnlyCheck.run(store))
        .isInstanceOf(UnsafeStoreException.class)
        .hasMessageContaining("HTTP 501");
  }

  @Test
  void failures_areTransientOnlyIfARetryCanSucceed() {
    Map.of(503, true, 429, true, 403, false, 404, false, 501, false)
        .forEach((status, isTransient) -> {
          server.follow(error(status, "Code", "message"));
          assertThatIOException()
              .isThrownBy(() -> store.create("k", ABC))
              .matches(e -> e instanceof TransientStoreException == isTransient, "HTTP " + status);
        });
    server.follow(_ -> {
      throw new IOException("cuts the connection");
    });
    assertThatThrownBy(() -> store.create("k", ABC)).isInstanceOf(TransientStoreException.class);
  }

  @Test
  @Tag("slow")
  void check_whoseFirstWritesGet503_passes() throws Exception {
    // The first one is stored although it fails; the third is the probe's second write.
    MockBucket bucket = new MockBucket("If-None-Match", "*");
    server.follow(exchange -> {
      int number = server.requests().size();
      if (number == 1) {
        bucket.store(exchange);
      }
      (number == 1 || number == 3 ? error(503, "SlowDown", "later") : bucket).handle(exchange);
    });

    CreateOnlyCheck.run(store);

    assertThat(bucket.paths()).isEmpty();
  }

  @Test
  void requests_afterARotation_useTheNewCredentials() throws IOException {
    ObjectStoreConfig local = LocalS3.config(server.endpoint(), "s3://bucket");
    var keys = new AtomicReference<>(new Credentials("old", "secret"));
    var config =
        new ObjectStoreConfig(
            local.url(), local.endpoint(), local.region(), Optional.of(keys::get), local.tls());
    try (ObjectStore other = S3ObjectStore.open(config, S3Limits.DEFAULT)) {
      other.delete("k");
      keys.set(new Credentials("new", "secret"));
      other.delete("k");
    }

    assertThat(server.requests())
        .map(request -> request.getRequestHeaders().getFirst("Authorization"))
        .satisfiesExactly(
            first -> assertThat(first).contains("Credential=old/"),
            second -> assertThat(second).contains("Credential=new/"));
  }

  @Test
  void open_withAnEndpointAndNoRegion_signsForUsEast1() throws IOException {
    ObjectStoreConfig local = LocalS3.config(server.endpoint(), "s3://bucket");
    var config =
        new ObjectStoreConfig(
            local.url(), local.endpoint(), Optional.empty(), local.credentials(), local.tls());
    // The SDK's chain would take this, and so go no further.
    System.setProperty("aws.region", "eu-west-1");
    try (ObjectStore other = S3ObjectStore.open(config, S3Limits.DEFAULT)) {
      other.delete("k");
    } finally {
      System.clearProperty("aws.region");
    }

    assertThat(server.requests().getFirst().getRequestHeaders().getFirst("Authorization"))
        .contains("/us-east-1/s3/");
  }
}
