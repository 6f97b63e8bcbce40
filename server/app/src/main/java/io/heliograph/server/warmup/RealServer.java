package io.heliograph.server.warmup;

import io.heliograph.server.storage.Storage;
import java.util.Collection;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

/** The server that is warmed up. Thread-safe. */
public final class RealServer implements WarmUp.Subject {

  /** Queries on less data are fast enough without compiled code. */
  private static final long DATA_BYTES_MIN = 1L << 20;

  /** The memory for the metric indexes that are loaded ahead of the first query. */
  private static final long INDEX_BYTES_MAX = 32L << 20;

  private final Storage storage;
  private final BooleanSupplier isBusy;

  public RealServer(Storage storage, BooleanSupplier isBusy) {
    this.storage = storage;
    this.isBusy = isBusy;
  }

  @Override
  public boolean hasData() {
    long traces =
        sum(
            storage.traces().consumer().store().tenants(),
            tenant -> storage.traces().storageTotals(tenant).sizeBytes());
    long logs =
        sum(
            storage.logs().consumer().store().tenants(),
            tenant -> storage.logs().storageTotals(tenant).sizeBytes());
    long metrics =
        sum(
            storage.metrics().tenants(),
            tenant -> storage.metrics().statistics(tenant).blockBytes());
    return traces + logs + metrics >= DATA_BYTES_MIN;
  }

  /** Omits the server's own tenants, whose names begin with an underscore. */
  private static long sum(Collection<String> tenants, ToLongFunction<String> sizeBytes) {
    return tenants.stream().filter(tenant -> !tenant.startsWith("_")).mapToLong(sizeBytes).sum();
  }

  @Override
  public boolean isBusy() {
    return isBusy.getAsBoolean();
  }

  @Override
  public void loadIndexes() {
    storage.metrics().loadNewestIndexes(INDEX_BYTES_MAX);
  }
}
