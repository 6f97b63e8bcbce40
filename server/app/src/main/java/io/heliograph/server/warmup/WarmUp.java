package io.heliograph.server.warmup;

import com.google.common.util.concurrent.Uninterruptibles;
import com.sun.management.HotSpotDiagnosticMXBean;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.process.LowPriorityThreads;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Role;
import io.heliograph.server.config.Settings;
import io.heliograph.storage.page.ColumnCache;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs synthetic queries once a server has data, so that the first real ones find their code
 * compiled.
 *
 * <p>The queries go to a scratch server: a second server in this process, with its own directory,
 * loopback ports and token. It shares code with the real server, but no data, cache, limit or
 * metric, and it logs nothing. Thread-safe.
 */
public final class WarmUp implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);

  /** The scratch server's directory, in the data directory. */
  static final String DIRECTORY = "warm-up";

  /** A smaller heap may have no room for the scratch server. */
  private static final long HEAP_BYTES_MIN = 400L << 20;

  private static final Duration DATA_CHECK_INTERVAL = Duration.ofSeconds(1);

  /** The scratch server's threads refer to its memory until they have ended. */
  private static final Duration WIND_DOWN_TIME = Duration.ofSeconds(2);

  /** A running scratch server. */
  public interface ScratchServer extends AutoCloseable {
    int otlpHttpPort();

    int queryPort();

    ColumnCache columnCache();

    @Override
    void close();
  }

  /** Starts scratch servers. */
  public interface ScratchServers {
    ScratchServer start(Settings settings, InstantSource clock);
  }

  /** The real server. */
  public interface Subject {
    /** Whether users have stored enough data for the warm-up to be worth its CPU and memory. */
    boolean hasData();

    /** Whether it has work to do at this moment. */
    boolean isBusy();

    /** Loads what the first query would have to load. */
    void loadIndexes();
  }

  private final Settings settings;
  private final Subject subject;
  private final ScratchServers servers;
  private final Path directory;
  private final CountDownLatch closing = new CountDownLatch(1);

  /**
   * @param settings those of the real server, which has locked its data directory
   */
  public WarmUp(Settings settings, Subject subject, ScratchServers servers) {
    this.settings = settings;
    this.subject = subject;
    this.servers = servers;
    directory = Path.of(settings.text(ConfigKey.DATA_DIR)).resolve(DIRECTORY);
  }

  /**
   * Starts the thread, which also deletes what an earlier warm-up has left.
   *
   * @param afterwards runs on that thread when the scratch server has stopped
   */
  public void start(Runnable afterwards) {
    new LowPriorityThreads(Thread.ofPlatform().name("warm-up").daemon().factory())
        .newThread(() -> {
          deleteDirectory();
          if (isWanted()) {
            runAndReport(afterwards);
          }
        })
        .start();
  }

  private boolean isWanted() {
    return settings.enabled(ConfigKey.WARM_UP)
        && Role.of(settings) != Role.RECEIVER
        && Runtime.getRuntime().maxMemory() >= HEAP_BYTES_MIN
        && hasOptimizingCompiler();
  }

  /** Short-lived JVMs, such as those of tests, run without one. */
  private static boolean hasOptimizingCompiler() {
    HotSpotDiagnosticMXBean jvm =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    return jvm != null
        && ManagementFactory.getCompilationMXBean() != null
        && jvm.getVMOption("TieredStopAtLevel").getValue().equals("4");
  }

  private void runAndReport(Runnable afterwards) {
    try {
      awaitData();
      run(Integer.MAX_VALUE);
    } catch (CancellationException e) {
      // Under constant load, the real queries have had the time to do the rest.
    } catch (IOException | RuntimeException e) {
      if (closing.getCount() > 0) {
        LOG.warn("the warm-up failed, so the first queries may be slower: {}", e.toString());
      }
    }
    if (await(WIND_DOWN_TIME)) {
      afterwards.run();
      LOG.info("warm-up ended");
    }
  }

  private void awaitData() {
    while (!subject.hasData()) {
      if (!await(DATA_CHECK_INTERVAL)) {
        throw new CancellationException();
      }
    }
  }

  /** Returns false, without waiting any longer, once this is closed. */
  private boolean await(Duration time) {
    return !Uninterruptibles.awaitUninterruptibly(closing, time);
  }

  /** Runs the warm-up on the calling thread, and deletes its directory. */
  public void run(int roundsMax) throws IOException {
    Pacer pacer = new Pacer(subject::isBusy, System::nanoTime, this::await);
    try (MutedThreads _ = MutedThreads.fromCurrentThread()) {
      pacer.awaitIdle();
      new Workload(directory, settings, servers, pacer).run(roundsMax);
    } finally {
      deleteDirectory();
    }
    subject.loadIndexes();
  }

  private void deleteDirectory() {
    try {
      FileLinks.deleteTree(directory);
    } catch (IOException e) {
      if (closing.getCount() > 0) {
        LOG.warn("cannot delete {}; the next start tries again: {}", directory, e.toString());
      }
    }
  }

  /** Cancels the warm-up and deletes its directory, without waiting for the scratch server. */
  @Override
  public void close() {
    closing.countDown();
    deleteDirectory();
  }
}
