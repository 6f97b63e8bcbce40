package io.heliograph.server.warmup;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Drops the log events of one thread and of the threads that it starts, directly or not, until it
 * is closed. Thread-safe.
 */
final class MutedThreads extends TurboFilter implements AutoCloseable {

  private final InheritableThreadLocal<@Nullable Boolean> isMuted = new InheritableThreadLocal<>();
  private final LoggerContext loggers = (LoggerContext) LoggerFactory.getILoggerFactory();

  private MutedThreads() {}

  static MutedThreads fromCurrentThread() {
    MutedThreads muted = new MutedThreads();
    muted.isMuted.set(true);
    muted.loggers.addTurboFilter(muted);
    return muted;
  }

  @Override
  public FilterReply decide(
      Marker marker, Logger logger, Level level, String format, Object[] values, Throwable error) {
    return isMuted.get() == null ? FilterReply.NEUTRAL : FilterReply.DENY;
  }

  @Override
  public void close() {
    loggers.getTurboFilterList().remove(this);
  }
}
