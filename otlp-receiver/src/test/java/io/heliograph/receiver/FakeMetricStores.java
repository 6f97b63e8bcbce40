package io.heliograph.receiver;

import io.heliograph.base.limit.SeriesRoom;
import io.heliograph.base.limit.SeriesVerdict;
import io.heliograph.receiver.routing.SeriesAdmission;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Metric stores that all have the same room, and the same verdict on every frame. */
final class FakeMetricStores implements SeriesAdmission.Stores {
  SeriesRoom room = room(0, Integer.MAX_VALUE, Integer.MAX_VALUE);
  CompletableFuture<SeriesVerdict> verdict = new CompletableFuture<>();

  static SeriesRoom room(long appliedOffset, long shared, long ofTenant) {
    return new SeriesRoom(appliedOffset, shared, Map.of(SeriesRoom.OTHER_TENANTS, ofTenant));
  }

  @Override
  public SeriesRoom room(int shard) {
    return room;
  }

  @Override
  public CompletableFuture<SeriesVerdict> verdict(int shard, long offset) {
    return verdict;
  }
}
