package io.heliograph.objectstore.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.ObjectStoreConfig;
import io.heliograph.testkit.tls.TestCa;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests hanging, reused and TLS connections. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class S3ConnectionsTest {

  /** Longer than a test may take. */
  private static final Duration LONG_TIMEOUTS = Duration.ofHours(1);

  private static final int READERS = 16;

  @Test
  void calls_ofAServerThatHangs_end() throws IOException {
    try (ScriptedServer server = ScriptedServer.start();
        ObjectStore store = open(config(server), Duration.ofMillis(100))) {
      server.follow(_ -> server.hang());

      assertThatIOException().isThrownBy(() -> store.create("k", new byte[1]));
      assertThatIOException().isThrownBy(() -> store.get("k"));
    }
  }

  // Simulates a write whose server has stopped reading, which no socket timeout ends.
  @Test
  void request_thatNeverEnds_isInterruptedAfterItsTime() throws InterruptedException {
    S3Requests requests = new S3Requests("s3://b", limits(Duration.ofMillis(10)), Optional.empty());
    CountDownLatch hasEnded = new CountDownLatch(1);
    Callable<Boolean> endless =
        () -> {
          try {
            new CountDownLatch(1).await();
            return true;
          } finally {
            hasEnded.countDown();
          }
        };

    assertThatIOException()
        .isThrownBy(() -> requests.run("write", "k", 0, endless))
        .withMessage("cannot write s3://b/k: no response within 10 ms");
    hasEnded.await();
  }

  @Test
  void read_ofABodyThatHangs_endsWhenItsPlatformThreadIsInterrupted() throws Exception {
    try (ScriptedServer server = ScriptedServer.start();
        ObjectStore store = open(config(server), LONG_TIMEOUTS)) {
      server.follow(exchange -> {
        exchange.sendResponseHeaders(200, 10);
        exchange.getResponseBody().flush();
        server.hang();
      });
      try (InputStream body = store.read("k", 0, 10)) {
        FutureTask<byte[]> read = new FutureTask<>(body::readAllBytes);
        Thread reader = Thread.ofPlatform().daemon().start(read);
        while (reader.isAlive() && reader.getState() != Thread.State.TIMED_WAITING) {
          Thread.onSpinWait();
        }

        reader.interrupt();

        assertThatThrownBy(read::get).hasCauseInstanceOf(InterruptedIOException.class);
      }
    }
  }

  @Test
  void reads_sixteenAtOnce_keepTheirConnections() throws Exception {
    try (ScriptedServer server = ScriptedServer.start();
        ObjectStore store = open(config(server), LONG_TIMEOUTS);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Phaser allRequested = new Phaser(READERS);
      server.follow(exchange -> {
        if (allRequested.arriveAndAwaitAdvance() == 1) {
          exchange.getResponseHeaders().set("Connection", "keep-alive");
          exchange.getResponseHeaders().set("Keep-Alive", "timeout=120");
        }
        ScriptedServer.answer(exchange, 200, "abc");
      });
      Callable<byte[]> read =
          () -> {
            try (InputStream range = store.read("k", 0, 3)) {
              return range.readNBytes(3);
            }
          };

      for (int round = 0; round < 2; round++) {
        for (Future<byte[]> bytes : threads.invokeAll(Collections.nCopies(READERS, read))) {
          assertThat(bytes.get()).asString().isEqualTo("abc");
        }
      }

      assertThat(server.clientPorts()).hasSize(READERS);
    }
  }

  @Test
  void tls_trustsTheConfiguredCaOnlyForItsHost() throws IOException {
    TestCa authority = TestCa.create("own");
    try (ScriptedServer right = ScriptedServer.start(authority.context(authority.server()));
        ScriptedServer wrong = ScriptedServer.start(authority.context(authority.server("other")));
        ObjectStore trusting = open(trusting(right, authority), LONG_TIMEOUTS);
        ObjectStore misnamed = open(trusting(wrong, authority), LONG_TIMEOUTS);
        ObjectStore stranger = open(trusting(right, TestCa.create("another")), LONG_TIMEOUTS)) {
      assertThat(trusting.create("1", new byte[1])).isTrue();
      assertThat(trusting.create("2", new byte[1])).isTrue();
      assertThatIOException().isThrownBy(() -> misnamed.create("3", new byte[1]));
      assertThatIOException().isThrownBy(() -> stranger.create("4", new byte[1]));

      assertThat(right.requests()).hasSize(2);
      assertThat(wrong.requests()).isEmpty();
    }
  }

  private static ObjectStoreConfig config(ScriptedServer server) {
    return LocalS3.config(server.endpoint(), "s3://bucket");
  }

  private static ObjectStoreConfig trusting(ScriptedServer server, TestCa authority) {
    ObjectStoreConfig plain = config(server);
    return new ObjectStoreConfig(
        plain.url(),
        plain.endpoint(),
        plain.region(),
        plain.credentials(),
        Optional.of(authority.context()));
  }

  private static ObjectStore open(ObjectStoreConfig config, Duration timeout) throws IOException {
    return S3ObjectStore.open(config, limits(timeout));
  }

  private static S3Limits limits(Duration timeout) {
    return new S3Limits(5 << 20, 1000, timeout);
  }
}
