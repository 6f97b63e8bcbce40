package io.heliograph.objectstore.s3;

import static io.heliograph.objectstore.s3.ScriptedServer.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.objectstore.CreateOnlyCheck;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.ObjectStoreConfig;
import io.heliograph.objectstore.UnsafeStoreException;
import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.spi.signer.SignedRequest;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** Create-only writes of Google Cloud Storage, against a mock on loopback. */
final class CloudStorageTest {

  /** The expected value is from curl with {@code --aws-sigv4 goog:goog:auto:storage}. */
  @Test
  void signature_equalsThatOfAnotherImplementation() {
    SdkHttpRequest request =
        SdkHttpRequest.builder()
            .method(SdkHttpMethod.PUT)
            .uri(URI.create("https://storage.googleapis.com:443/bucket/p/a%25b%3D"))
            .putHeader("Content-MD5", "kAFQmDzST7DWlj99KOF/cg==")
            .putHeader("Content-Type", "application/octet-stream")
            .putHeader("If-None-Match", "*")
            .putHeader("X-Amz-Trace", "removed")
            .build();

    SignedRequest signed =
        new CloudStorageSigner(InstantSource.fixed(Instant.parse("2026-12-26T19:54:11Z")))
            .sign(unsigned ->
                unsigned
                    .request(request)
                    .payload(ContentStreamProvider.fromUtf8String("abc"))
                    .identity(
                        AwsCredentialsIdentity.create(LocalS3.ACCESS_KEY, LocalS3.SECRET_KEY)));

    assertThat(signed.request().headers()).doesNotContainKeys("If-None-Match", "X-Amz-Trace");
    assertThat(signed.request().firstMatchingHeader("Authorization"))
        .hasValue(
            "GOOG4-HMAC-SHA256 Credential=test-access-key/20261226/auto/storage/goog4_request,"
                + " SignedHeaders=content-md5;content-type;host;x-goog-content-sha256;x-goog-date;"
                + "x-goog-if-generation-match,"
                + " Signature=f4eb15bc9cc8a00c29541d0995d00fc2cde9ab3b249f651ac7c457bd6080a5ec");
  }

  @Test
  void endpoint_isRecognizedByItsHost() {
    assertThat(
            List.of(
                "https://storage.googleapis.com",
                "https://storage.europe-west3.rep.googleapis.com:443/",
                "https://storage-mine.p.googleapis.com"))
        .allMatch(CloudStorageSigner::isCloudStorage);
    assertThat(List.of("https://s3.example/a.googleapis.com", "https://a.googleapis.com.example"))
        .noneMatch(CloudStorageSigner::isCloudStorage);
  }

  @Test
  void check_passesWithTheGenerationCondition_andFailsWithS3s() throws Exception {
    try (ScriptedServer server = ScriptedServer.start()) {
      MockBucket bucket = new MockBucket("x-goog-if-generation-match", "0");
      server.follow(exchange -> {
        var headers = exchange.getRequestHeaders();
        String foreign =
            headers.getFirst("Authorization").startsWith("GOOG4") ? "X-amz-" : "X-goog-";
        boolean isMixed = headers.keySet().stream().anyMatch(name -> name.startsWith(foreign));
        (isMixed ? error(400, "ExcessHeaderValues", "mixed headers") : bucket).handle(exchange);
      });
      ObjectStoreConfig config = LocalS3.config(server.endpoint(), "s3://bucket/p");
      try (ObjectStore google = S3ObjectStore.open(config, S3Limits.DEFAULT, true);
          ObjectStore s3 = S3ObjectStore.open(config, S3Limits.DEFAULT)) {
        CreateOnlyCheck.run(google);
        assertThatThrownBy(() -> CreateOnlyCheck.run(s3)).isInstanceOf(UnsafeStoreException.class);
      }
      assertThat(bucket.paths()).isEmpty();
    }
  }
}
