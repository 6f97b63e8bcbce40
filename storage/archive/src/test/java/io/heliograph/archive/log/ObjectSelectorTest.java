package io.heliograph.archive.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class ObjectSelectorTest {

  private static final ShippedObject A = object(0, 100);
  private static final ShippedObject B = object(50, 200);
  private static final ShippedObject C = object(250, 300);

  private static ShippedObject object(long from, long to) {
    return new ShippedObject(from + "-" + to, 1, new UUID(1, 1), from, to, from, 0, 0);
  }

  @Test
  void corruptObject_isReplacedByAnother_untilItIsIntactAgain() {
    ObjectSelector selector = new ObjectSelector(List.of(A, B, C), 60);
    assertThat(selector.choose()).isEqualTo(B);

    selector.recordGap(B, 120);
    assertThat(selector.choose()).isEqualTo(A);

    selector.moveTo(100);
    selector.recordGap(B, 120);
    selector.moveTo(100);
    assertThat(selector.choose()).isNull();
    assertThat(selector.corrupt()).isEqualTo(B);
    assertThat(selector.nextChance()).isEqualTo(120);

    selector.moveTo(200);
    assertThat(selector.choose()).isNull();
    assertThat(selector.corrupt()).isNull();
    assertThat(selector.nextChance()).isEqualTo(250);
  }

  @Test
  void objectsWithoutNewFrames_areNeitherChosenNorPrefetched() {
    ObjectSelector selector =
        new ObjectSelector(List.of(A, object(10, 20), object(60, 100), object(60, 101), C), 20);

    assertThat(selector.choose()).isEqualTo(A);
    assertThat(selector.following(A)).containsExactly(object(60, 101), C);

    selector.recordGap(A, 100);
    assertThat(selector.choose()).isNull();
  }
}
