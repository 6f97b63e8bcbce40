package io.heliograph.tracestore.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import java.nio.ByteBuffer;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ChunkPoolTest {

  private final ChunkPool pool = new ChunkPool(0);

  /** Takes chunks all at once, and gives them back. */
  private Set<ByteBuffer> use(int count) {
    Set<ByteBuffer> chunks = Sets.newIdentityHashSet();
    for (int i = 0; i < count; i++) {
      chunks.add(pool.take());
    }
    chunks.forEach(pool::give);
    return chunks;
  }

  @Test
  void chunksThatSearchesRetained_areAllReused() {
    Set<ByteBuffer> first = use(500);
    pool.trim();

    assertThat(Sets.intersection(first, use(500))).hasSize(500);
  }

  @Test
  void trim_dropsTheChunksThatWereNotNeeded() {
    Set<ByteBuffer> first = use(500);
    pool.trim();
    var _ = use(20);
    pool.trim();

    assertThat(Sets.intersection(first, use(500))).hasSize(20);
  }
}
