package io.heliograph.testkit;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.util.ResourceLeakDetector;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test class if Netty reports a buffer that was never released. A module registers it as a
 * service, for all its tests. Thread-safe.
 *
 * <p>Netty notices a leak at the first allocation after the buffer was garbage collected, so the
 * class that fails can be later than the one that leaked. The report has the stack trace of the
 * allocation. With {@code -Dio.netty.leakDetection.targetRecords=20} it has the last accesses too.
 */
public final class BufferLeaks implements BeforeAllCallback, AfterAllCallback {

  private static final Queue<String> REPORTS = new ConcurrentLinkedQueue<>();

  static {
    // A stack trace for each access would take most of the tests' time.
    System.getProperties().putIfAbsent("io.netty.leakDetection.targetRecords", "0");
    ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
    ByteBufUtil.setLeakListener(
        (type, records) -> REPORTS.add(type + " was not released" + records));
  }

  /** A full collection after each class would be slow, so only the end of the run has one. */
  @Override
  public void beforeAll(ExtensionContext context) {
    AutoCloseable lastCheck = BufferLeaks::collectAndAssertNone;
    var _ =
        context
            .getRoot()
            .getStore(ExtensionContext.Namespace.GLOBAL)
            .computeIfAbsent(BufferLeaks.class, _ -> lastCheck);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    assertNone();
  }

  /** Throws the leaks of all buffers that are unreachable now. */
  public static void collectAndAssertNone() throws InterruptedException {
    // One thread enqueues references, so those of the first collection precede the second marker.
    for (int i = 0; i < 2; i++) {
      ReferenceQueue<Object> collected = new ReferenceQueue<>();
      WeakReference<Object> marker = new WeakReference<>(new Object(), collected);
      try {
        System.gc();
        var _ = collected.remove();
      } finally {
        Reference.reachabilityFence(marker);
      }
    }
    assertNone();
  }

  private static void assertNone() {
    ByteBufAllocator.DEFAULT.directBuffer(1).release();
    List<String> reports = new ArrayList<>();
    REPORTS.removeIf(reports::add);
    if (!reports.isEmpty()) {
      throw new AssertionError(String.join("\n", reports));
    }
  }
}
