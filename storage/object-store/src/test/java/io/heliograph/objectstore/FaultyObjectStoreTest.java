package io.heliograph.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.heliograph.objectstore.FaultyObjectStore.Fate;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FaultyObjectStoreTest {

  @Test
  void writes_ofEachFate_takeEffectAsSpecified() throws IOException {
    var store =
        FaultyObjectStore.of(DirectoryObjectStore.open(FaultFileSystem.create().path("/o")));
    List<Fate> fates = List.of(Fate.FAIL, Fate.LOSE_RESPONSE, Fate.LATE);
    store.follow((call, _, _) -> call < fates.size() ? fates.get((int) call) : Fate.PASS);
    for (Fate fate : fates) {
      assertThatIOException().isThrownBy(() -> store.put(fate.name(), Content.of(new byte[1])));
    }
    StoredObject lost = new StoredObject("LOSE_RESPONSE", 1);
    assertThat(store.list("")).containsExactly(lost);

    assertThat(store.deliverLate()).isEqualTo(1);

    assertThat(store.list("")).containsExactly(new StoredObject("LATE", 1), lost);
    store.setUnavailable(true);
    assertThatIOException().isThrownBy(() -> store.list(""));
  }
}
