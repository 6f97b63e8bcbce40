package io.heliograph.server;

import io.heliograph.server.config.Settings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Rereads the watched files on request, without waiting for their next check. Thread-safe. */
final class Reloads implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Reloads.class);

  private final Settings running;
  private final Map<String, Runnable> parts = new LinkedHashMap<>();

  Reloads(Settings running) {
    this.running = running;
  }

  /**
   * @param reload throws if the files are unusable, and then keeps the previous ones in use
   */
  synchronized void add(String name, Runnable reload) {
    parts.put(name, reload);
  }

  /**
   * Reloads each part, even if another one fails, and logs one line. That line names changed
   * settings without their values, which may be secret.
   *
   * @param configured reads the settings that a restart would use
   */
  synchronized void run(Supplier<Settings> configured) {
    List<String> reloaded = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    parts.forEach((name, reload) -> {
      try {
        reload.run();
        reloaded.add(name);
      } catch (RuntimeException e) {
        notes.add("the previous " + name + " stay in use: " + e.getMessage());
      }
    });
    try {
      List<String> changed = running.differences(configured.get());
      if (!changed.isEmpty()) {
        notes.add("these changed settings need a restart: " + String.join(", ", changed));
      }
    } catch (RuntimeException e) {
      notes.add("a restart would fail: " + e.getMessage());
    }
    (notes.isEmpty() ? LOG.atInfo() : LOG.atWarn())
        .log(
            "SIGHUP: reloaded {}; {}",
            reloaded.isEmpty() ? "nothing" : String.join(", ", reloaded),
            notes.isEmpty()
                ? "no setting has changed"
                : String.join("; ", notes).replace('\n', ' '));
  }

  /** Waits for a running reload. Close this before the parts. */
  @Override
  public synchronized void close() {
    parts.clear();
  }
}
