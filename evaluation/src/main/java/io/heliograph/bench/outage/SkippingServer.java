package io.heliograph.bench.outage;

import com.google.common.collect.Comparators;
import io.heliograph.base.time.ServerClock;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A server whose clocks the driver can move ahead, by writing an offset to a file that both have
 * mapped. The monotonic clock moves too, or retention would take a skip for a wrong clock.
 * Thread-safe.
 */
public final class SkippingServer implements ServerClock {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final VarHandle OFFSET = ValueLayout.JAVA_LONG.varHandle();

  private final MemorySegment shared;

  public SkippingServer(Path file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      shared = channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES, Arena.ofAuto());
    }
  }

  /** Never moves the clocks back. */
  public void skipTo(Instant time) {
    OFFSET.setVolatile(
        shared, 0L, Math.max(offsetNanos(), Duration.between(Instant.now(), time).toNanos()));
  }

  private long offsetNanos() {
    return (long) OFFSET.getVolatile(shared, 0L);
  }

  @Override
  public Instant instant() {
    return Instant.now().plusNanos(offsetNanos());
  }

  @Override
  public long nanoTime() {
    return System.nanoTime() + offsetNanos();
  }

  @Override
  public boolean awaitNextRound(CountDownLatch closing, Duration interval) {
    long startNanos = nanoTime();
    do {
      if (!ServerClock.super.awaitNextRound(closing, Comparators.min(interval, POLL_INTERVAL))) {
        return false;
      }
    } while (nanoTime() - startNanos < interval.toNanos());
    return true;
  }

  /** The arguments are the file, and then options of the form --KEY=VALUE or --set=KEY=VALUE. */
  public static void main(String[] arguments) throws Exception {
    Map<String, String> settings =
        Stream.of(arguments)
            .skip(1)
            .map(option -> option.replaceFirst("^--(set=)?", "").split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    try (AutoCloseable _ = open(settings, new SkippingServer(Path.of(arguments[0])))) {
      System.in.transferTo(OutputStream.nullOutputStream());
    }
  }

  /** Starts a server in this JVM. Uses reflection, because no module depends on the server. */
  private static AutoCloseable open(Map<String, String> keys, ServerClock clock)
      throws ReflectiveOperationException {
    Class<?> settings = Class.forName("io.heliograph.server.config.Settings");
    Object resolved =
        settings
            .getMethod("resolve", Optional.class, Map.class, Map.class)
            .invoke(null, Optional.empty(), Map.of(), keys);
    return (AutoCloseable)
        Class.forName("io.heliograph.server.HeliographServer")
            .getMethod(
                "start", settings, UnaryOperator.class, ServerClock.class, UnaryOperator.class)
            .invoke(null, resolved, UnaryOperator.identity(), clock, UnaryOperator.identity());
  }
}
