package io.heliograph.tracestore.rollup;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ManifestsTest {

  private final FaultFileSystem files = FaultFileSystem.create();
  private final Path store = files.path("/traces");
  private final Path directory = files.path("/manifest");
  private final RollupManifest manifest =
      new RollupManifest(
          70,
          5,
          Map.of(
              store.resolve("a/0-1"),
              new RollupManifest.Entry(9, 4, Set.of(store.resolve("a/0-2")))));

  @Test
  void manifest_isReadAsItWasWritten() throws IOException {
    Manifests written = new Manifests(store, directory);
    written.publish("a", manifest);
    written.write("a");
    assertThat(new Manifests(store, directory).get("a")).isEqualTo(manifest);
  }
}
