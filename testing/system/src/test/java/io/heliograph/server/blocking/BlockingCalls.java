package io.heliograph.server.blocking;

import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test if an event loop, a gauge or the status made a call that can block. JUnit loads it
 * for all tests of this module. It does not see servers in other processes. Thread-safe.
 *
 * <p>A lock that is held for minutes in production is almost always free in a test, and a loaded
 * machine makes any thread slow. So neither waiting nor time is observed: taking a lock is the
 * failure, even a free one, unless {@code short-locks.txt} lists it.
 */
public final class BlockingCalls implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {

  private static final List<String> EVENT_LOOPS =
      List.of(
          "query-io-",
          "query-http-",
          "receiver-io-",
          "receiver-accept-",
          "armeria-boss-",
          "armeria-common-worker-",
          "grpc-default-worker-");

  /** Classes and resources are loaded once, by whichever thread needs them first. */
  private static final Set<String> LOADING =
      Set.of("<clinit>", "loadClass", "getResource", "getResourceAsStream", "hasNextService");

  /**
   * Set when a thread enters a reader of published values, and cleared by its next check outside.
   */
  private static final ThreadLocal<Boolean> MAY_BE_IN_READER = ThreadLocal.withInitial(() -> false);

  /** By the server's method that made the call. */
  private static final Map<String, AssertionError> FOUND = new ConcurrentSkipListMap<>();

  private static final AtomicBoolean IS_INSTALLED = new AtomicBoolean();

  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    // Unit tests open no ports, so their JVMs do not pay for the probes.
    if (context.getRequiredTestClass().getName().endsWith("IT") && !IS_INSTALLED.getAndSet(true)) {
      ProbeAgent.install(BlockingCalls::onCall);
    }
  }

  private static void onCall(String call) {
    if (Probes.READERS.contains(call)) {
      MAY_BE_IN_READER.set(true);
    } else if (isEventLoop() || MAY_BE_IN_READER.get()) {
      check(call, List.of(new Throwable().getStackTrace()));
    }
  }

  private static boolean isEventLoop() {
    Thread thread = Thread.currentThread();
    return thread instanceof FastThreadLocalThread
        && EVENT_LOOPS.stream().anyMatch(thread.getName()::startsWith);
  }

  private static void check(String call, List<StackTraceElement> stack) {
    boolean isInReader =
        stack.stream().map(BlockingCalls::method).anyMatch(Probes.READERS::contains);
    MAY_BE_IN_READER.set(isInReader);
    if ((!isInReader && !isEventLoop()) || stack.stream().anyMatch(BlockingCalls::isFirstUse)) {
      return;
    }
    // A library's own gauge, such as that of the CPU time, may read /proc.
    List<StackTraceElement> callers =
        stack.stream()
            .takeWhile(frame -> !method(frame).equals(Probes.GAUGE))
            .filter(frame -> Probes.isOfProduct(frame.getClassName()))
            .toList();
    if (!callers.isEmpty()) {
      String place = isInReader ? "a gauge or the status" : Thread.currentThread().getName();
      AssertionError found =
          new AssertionError("%s can block %s: %s".formatted(callers.getFirst(), place, call));
      found.setStackTrace(callers.toArray(StackTraceElement[]::new));
      FOUND.putIfAbsent(method(callers.getFirst()), found);
    }
  }

  private static boolean isFirstUse(StackTraceElement frame) {
    return LOADING.contains(frame.getMethodName())
        || Exemptions.FIRST_USE_CALLS.contains(method(frame));
  }

  private static String method(StackTraceElement frame) {
    return frame.getClassName() + "." + frame.getMethodName();
  }

  /** Throws the calls since the last check, with their stack traces. */
  static void assertNone() {
    List<AssertionError> found =
        Stream.concat(
                List.copyOf(FOUND.keySet()).stream().map(FOUND::remove), Probes.failures().stream())
            .toList();
    if (!found.isEmpty()) {
      AssertionError all =
          new AssertionError(
              "read a published value, use another thread, or list a short lock in short-locks.txt:\n"
                  + found.stream()
                      .map(AssertionError::getMessage)
                      .collect(Collectors.joining("\n")));
      found.forEach(all::addSuppressed);
      throw all;
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    assertNone();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    assertNone();
  }
}
