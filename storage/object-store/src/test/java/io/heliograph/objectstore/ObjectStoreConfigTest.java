package io.heliograph.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.common.base.Suppliers;
import io.heliograph.objectstore.ObjectStoreConfig.Credentials;
import io.heliograph.objectstore.StoreLocation.Bucket;
import io.heliograph.objectstore.StoreLocation.Directory;
import io.heliograph.testkit.Seeds;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ObjectStoreConfigTest {

  @Test
  void url_ofEachForm_isParsed() {
    assertThat(StoreLocation.parse("s3://b1")).isEqualTo(new Bucket("b1", ""));
    assertThat(StoreLocation.parse("s3://b1/")).isEqualTo(new Bucket("b1", ""));
    assertThat(StoreLocation.parse("S3://b.c/p/q/")).isEqualTo(new Bucket("b.c", "p/q/"));
    assertThat(StoreLocation.parse("file:/a%20b")).isEqualTo(new Directory(Path.of("/a b")));
    assertThat(StoreLocation.parse("file:///a")).isEqualTo(new Directory(Path.of("/a")));
    assertThat(StoreLocation.parse("a/b:c")).isEqualTo(new Directory(Path.of("a/b:c")));
  }

  @Test
  void invalidUrl_isRejectedWithoutItsSecret() {
    for (String url :
        List.of(
            "",
            "s3:/bucket",
            "s3://",
            " s3://bucket",
            "s3//bucket",
            "s3://host:9000/bucket",
            "s3://bucket/a//b",
            "s3://bucket//",
            "s3://bucket/../b",
            "s3://key:hidden@bucket/p",
            "s3://key:hid/den/hidden@bucket",
            "s3://bucket/p?secret=hidden",
            "s3://bucket/p?user=a@b&secret=hidden",
            "https://key:hidden@host/bucket",
            "gs://bucket",
            "file:relative",
            "file://host/path")) {
      assertThatIllegalArgumentException()
          .as(url)
          .isThrownBy(() ->
              new ObjectStoreConfig(
                  url, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()))
          .withMessageMatching("url of the object store: .* \\(expected: .*\\)")
          .withMessageNotContaining("hidden");
    }
  }

  @Test
  void url_ofRandomPieces_isParsedOrRejected() {
    var random = Seeds.random("url_ofRandomPieces");
    String[] pieces = {
      "s3://", "file:", "/", "ab", ".", "%", "@", "?", ":", " ", "\0", "\ud800", "\n"
    };
    for (int i = 0; i < 2000; i++) {
      StringBuilder url = new StringBuilder(pieces[random.nextInt(3)]);
      random.ints(random.nextInt(6), 0, pieces.length).forEach(at -> url.append(pieces[at]));
      try {
        if (StoreLocation.parse(url.toString()) instanceof Bucket bucket) {
          assertThat(StoreLocation.parse(bucket.url())).isEqualTo(bucket);
        }
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageStartingWith("url of the object store: ");
      }
    }
  }

  @Test
  void endpointAndRegion_thatAreInvalid_areRejected() {
    for (String endpoint : List.of("host:9000", "ftp://host", "http://", "http://a:hidden@host")) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> config(endpoint, "auto"))
          .withMessageStartingWith("endpoint")
          .withMessageNotContaining("hidden");
    }
    assertThatIllegalArgumentException().isThrownBy(() -> config("http://host", "eu/west"));
  }

  @Test
  void credentials_areNeverPrinted() {
    assertThat(config("https://[::1]:9000/", "auto").toString()).doesNotContain("hidden");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Credentials("key", "hidden\n"))
        .withMessageNotContaining("hidden");
  }

  private static ObjectStoreConfig config(String endpoint, String region) {
    return new ObjectStoreConfig(
        "s3://bucket",
        Optional.of(endpoint),
        Optional.of(region),
        Optional.of(Suppliers.ofInstance(new Credentials("hidden-key", "hidden-secret"))),
        Optional.empty());
  }
}
