package io.heliograph.tracestore.rollup;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.file.FileLinks;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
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
  void manifest_ofEitherVersion_isRead() throws IOException {
    Manifests written = new Manifests(store, directory);
    written.publish("a", manifest);
    written.write("a");
    assertThat(new Manifests(store, directory).get("a")).isEqualTo(manifest);

    ByteOutput released = new ByteOutput(64);
    LongStream.of(70, 5, 1).forEach(released::varint);
    released.string("a/0-1");
    LongStream.of(9, 4, 1).forEach(released::varint);
    released.string("a/0-2");
    new CheckedFile("HGRM", 1).write(FileLinks.children(directory).getFirst(), released);
    assertThat(new Manifests(store, directory).get("a")).isEqualTo(manifest);
  }
}
