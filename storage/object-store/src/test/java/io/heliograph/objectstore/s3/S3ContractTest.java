package io.heliograph.objectstore.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.ObjectStoreConfig;
import io.heliograph.objectstore.ObjectStoreContractTest;
import io.heliograph.objectstore.RequestCounts;
import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests the contract and S3-specific behaviour against a third-party server. */
abstract class S3ContractTest extends ObjectStoreContractTest {

  static final S3Limits LIMITS = new S3Limits(5 << 20, 3, Duration.ofMinutes(2));

  private static final AtomicInteger PREFIXES = new AtomicInteger();

  abstract String endpoint();

  @Override
  protected ObjectStore open() throws IOException {
    return open("s3://" + LocalS3.BUCKET + "/test/" + PREFIXES.incrementAndGet());
  }

  private ObjectStore open(String url) throws IOException {
    ObjectStoreConfig config = LocalS3.config(endpoint(), url);
    return S3ObjectStore.open(config, LIMITS);
  }

  @Test
  void put_ofALargeObject_goesInParts() throws IOException {
    byte[] all = new byte[LIMITS.partBytes() + 1000];
    Seeds.random("put_ofALargeObject").nextBytes(all);

    store.put("large%20", Content.of(all));

    assertThat(store.requests()).isEqualTo(new RequestCounts(4, 0, 0, 0, all.length, 0));
    assertThat(store.list("").getFirst().sizeBytes()).isEqualTo(all.length);
    assertThat(read("large%20", all.length - 2000, 2000))
        .isEqualTo(Arrays.copyOfRange(all, all.length - 2000, all.length));
  }

  @Test
  void list_ofMoreThanAPage_countsEachPageAndKeepsToItsPrefix() throws IOException {
    for (int i = 0; i < 4; i++) {
      store.create("k" + i, bytes("v"));
    }
    try (ObjectStore neighbour = open(store.url() + "-x")) {
      neighbour.create("k9", bytes("v"));
    }

    assertThat(keysOf("")).containsExactly("k0", "k1", "k2", "k3");
    assertThat(store.requests().lists()).isEqualTo(2);
  }

  // Both the SDK and the JDK's connection would repeat it, and report a 412.
  @Test
  void create_whoseResponseIsLost_failsAndIsNotRepeated() throws IOException {
    try (ResponseDroppingProxy proxy = ResponseDroppingProxy.start(endpoint());
        ObjectStore far =
            S3ObjectStore.open(LocalS3.config(proxy.endpoint(), store.url()), LIMITS)) {
      for (String content : List.of("mine", "")) {
        String key = "commit" + content;
        proxy.loseNextResponse();
        assertThatIOException().isThrownBy(() -> far.create(key, bytes(content)));
        assertThat(far.get(key)).contains(bytes(content));
      }
      assertThat(far.requests().writes()).isEqualTo(2);
    }
  }

  @Test
  void calls_withoutTheBucket_failAndDoNotLookEmpty() throws IOException {
    try (ObjectStore none = open("s3://no-such-bucket")) {
      assertThatIOException().isThrownBy(() -> none.get("k")).withMessageContaining("NoSuchBucket");
      assertThatIOException().isThrownBy(() -> none.list(""));
      assertThatIOException()
          .isThrownBy(() -> none.read("k", 0, 1))
          .isNotInstanceOf(NoSuchFileException.class);
    }
  }
}
