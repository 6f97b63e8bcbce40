package io.heliograph.tracestore.rollup;

import io.heliograph.storage.rollup.FrozenRollups;
import io.heliograph.storage.rollup.Rollup;
import io.heliograph.storage.rollup.RollupDirectory;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.red.SpanRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives a store's service rollups the contents of version 2: no roles, and no generation. */
public final class ReleasedRollups {

  private ReleasedRollups() {}

  public static void downgrade(Path store) throws IOException {
    RollupDirectory<ServiceHeader> rollups = ServiceRollups.files(store, new FrozenRollups(store));
    Path root = RollupDirectory.beside(store, "-rollups");
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        if (!file.startsWith(root.resolve("manifest"))) {
          Path partition = store.resolve(root.relativize(file));
          Rollup<ServiceHeader> rollup =
              rollups.read(Map.of(), partition, one -> Optional.of(one.load())).orElseThrow();
          List<RedKey> keys =
              rollup.header().keys().stream()
                  .map(key -> withoutRole(key.withoutNamespaces()))
                  .toList();
          rollups.write(partition, rollup.withHeader(new ServiceHeader(0, keys, false)));
        }
      }
    }
  }

  private static RedKey withoutRole(RedKey key) {
    return key instanceof RedKey.Spans spans
        ? new RedKey.Spans(
            spans.environment(), spans.service(), spans.name(), spans.kind(), SpanRole.UNKNOWN)
        : key;
  }
}
