package io.heliograph.bench.fullload;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The measurements that run beside the queries until they are finished. Thread-safe. */
final class Background implements AutoCloseable {

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private volatile boolean isOver;

  <T> Future<T> start(Callable<T> measurement) {
    return threads.submit(measurement);
  }

  boolean isOver() {
    return isOver;
  }

  /** Ends all measurements, and returns the result of one. */
  <T> T finish(Future<T> measurement) throws IOException, InterruptedException {
    isOver = true;
    try {
      return measurement.get();
    } catch (ExecutionException e) {
      throw new IOException("a measurement failed", e.getCause());
    }
  }

  @Override
  public void close() {
    isOver = true;
    threads.close();
  }
}
