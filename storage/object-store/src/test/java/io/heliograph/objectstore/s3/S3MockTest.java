package io.heliograph.objectstore.s3;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.objectstore.CreateOnlyCheck;
import io.heliograph.objectstore.FaultyObjectStore;
import io.heliograph.objectstore.UnsafeStoreException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class S3MockTest extends S3ContractTest {

  /** The calls of the check before its first race. */
  private static final int SINGLE_CALLS = 2;

  private static final int WRITERS = 8;

  @SuppressWarnings("NullAway.Init") // by start
  private static S3Mock server;

  @BeforeAll
  static void start(@TempDir Path directory) throws ReflectiveOperationException {
    server = S3Mock.start(directory);
  }

  @AfterAll
  static void stop() throws ReflectiveOperationException {
    server.close();
  }

  @Override
  String endpoint() {
    return server.endpoint();
  }

  // Its writers race only in some rounds. Here, all of the first round check before any writes.
  @Test
  void check_ofAServerWithNonAtomicCreates_rejectsIt() throws Exception {
    CountDownLatch isLocked = new CountDownLatch(1);
    FaultyObjectStore held = FaultyObjectStore.of(store);
    held.follow((call, _, _) -> {
      if (call >= SINGLE_CALLS) {
        Uninterruptibles.awaitUninterruptibly(isLocked);
      }
      return FaultyObjectStore.Fate.PASS;
    });
    FutureTask<Boolean> check =
        new FutureTask<>(() -> {
          CreateOnlyCheck.run(held);
          return true;
        });
    Thread.ofVirtual().start(check);

    awaitThat(() -> held.calls() > SINGLE_CALLS);
    synchronized (server.writeLock()) {
      isLocked.countDown();
      awaitThat(() -> server.waitingWrites() == WRITERS);
    }

    assertThatThrownBy(check::get)
        .cause()
        .isInstanceOf(UnsafeStoreException.class)
        .hasMessageContaining("among 8 concurrent writes");
  }

  private static void awaitThat(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofMinutes(1)).until(condition);
  }
}
