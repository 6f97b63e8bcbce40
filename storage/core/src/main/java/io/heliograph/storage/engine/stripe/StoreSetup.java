package io.heliograph.storage.engine.stripe;

import io.heliograph.storage.change.ChangeTracker;
import io.heliograph.storage.partition.RemotePartitions;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The settings and dependencies that the stripes of a store share. Immutable.
 *
 * @param directory the store's directory, such as {@code data/traces}
 * @param signal written to manifests, such as {@code traces}
 * @param newPages called by the lanes, concurrently
 */
public record StoreSetup(
    Path directory,
    String signal,
    PageStoreConfig config,
    PageStoreEnvironment environment,
    RemotePartitions remote,
    ChangeTracker changes,
    Consumer<NewPage> newPages) {

  /** The memory budget tag for live rows. */
  String memoryTag() {
    return signal + ".live";
  }
}
