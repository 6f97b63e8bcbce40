package io.heliograph.metricstore;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.metricstore.state.BlockCatalog;
import io.heliograph.metricstore.state.GenerationView;
import io.heliograph.metricstore.state.Tenant;

/**
 * Charges the store's state to the process's budget, so that queries and exports get only the rest.
 * The state has bounds of its own, which do not depend on the budget, because replicas must keep
 * the same points. Guarded by the apply lock.
 */
final class StoreMemory {
  private final MemoryBudget budget = ProcessBudget.MEMORY.chargingPart();
  private final BlockCatalog catalog;

  StoreMemory(BlockCatalog catalog) {
    this.catalog = catalog;
  }

  void measure(long spanMetricsBytes) {
    long series = 0;
    long points = 0;
    for (Tenant tenant : catalog.tenants()) {
      for (GenerationView view : tenant.view().generations()) {
        series += view.generation().size().indexBytes();
        points += view.buffers().mapToLong(buffer -> buffer.extent().sizeBytes()).sum();
      }
    }
    budget.chargeTotal("metric series", series);
    // A checkpoint's arrays are kept for the next head.
    budget.chargeTotal("metric heads", 2 * points);
    budget.chargeTotal("span metrics", spanMetricsBytes);
    catalog.cache().fitTo(ProcessBudget.MEMORY.freeBytes());
    budget.chargeTotal("metric index cache", catalog.cache().sizeBytes());
  }

  void release() {
    budget.releaseAll();
  }
}
