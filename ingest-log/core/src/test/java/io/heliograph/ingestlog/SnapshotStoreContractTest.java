package io.heliograph.ingestlog;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.testkit.VirtualClock;
import java.nio.file.Path;

/** Verifies that a store can pass the contract test. */
class SnapshotStoreContractTest extends LogConsumerContractTest {

  @Override
  protected OpenStore open(Path directory, VirtualClock clock) {
    return new SnapshotStore(directory);
  }

  @Override
  protected IngestFrame frame(long number, long receivedUnixNanos) {
    ByteOutput payload = new ByteOutput(Long.BYTES);
    payload.u64(number);
    return new IngestFrame(
        Signal.LOGS, "tenant-" + number % 3, receivedUnixNanos, 1, payload.array(), 0, Long.BYTES);
  }
}
