package io.heliograph.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.wire.validation.ItemValidator;
import org.junit.jupiter.api.Test;

final class SliceListTest {

  @Test
  void add_stopsGrowing_aboveTheSizeOfAnyValidList() {
    byte[] emptyField = {0x0a, 0};
    WireCursor field = new WireCursor().reset(emptyField, 0, emptyField.length);
    field.nextField();
    SliceList list = new SliceList();

    for (int i = 0; i < 2 * SliceList.SIZE_MAX; i++) {
      list.add(field);
    }

    assertThat(list.size()).isEqualTo(SliceList.SIZE_MAX).isGreaterThan(ItemValidator.ELEMENTS_MAX);
  }
}
