package io.heliograph.server.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.storage.remote.PackedUnit;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.SealedStore;
import io.heliograph.storage.remote.SealedUnit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GatedUploadsTest {

  private static final Path PATH = Path.of("block");
  private static final SealedUnit UNIT =
      new SealedUnit("tenant", "0-0-1-w1", 1, 0, 1, 0, 1, PATH, true, Optional.empty());

  private static final class CountingStore implements SealedStore {
    int packs;

    @Override
    public List<SealedUnit> sealed() {
      return List.of(UNIT);
    }

    @Override
    public Optional<PackedUnit> pack(SealedUnit unit, Path scratch) {
      packs++;
      return Optional.empty();
    }

    @Override
    public boolean evict(SealedUnit unit, RemoteObject object, Path summary) {
      return true;
    }
  }

  @Test
  void oldServer_postponesUploads_butNotEvictions() throws IOException, InterruptedException {
    List<String> oldServers = new ArrayList<>(List.of("b"));
    CountingStore store = new CountingStore();
    SealedStore gated = new GatedUploads(store, oldServers::isEmpty);

    var _ = gated.pack(UNIT, PATH);
    assertThat(store.packs).isZero();
    assertThat(gated.sealed()).containsExactly(UNIT);
    assertThat(gated.evict(UNIT, new RemoteObject("copy-of-b", 1), PATH)).isTrue();

    oldServers.clear();
    var _ = gated.pack(UNIT, PATH);
    assertThat(store.packs).isOne();
  }
}
