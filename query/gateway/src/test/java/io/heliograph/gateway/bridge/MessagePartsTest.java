package io.heliograph.gateway.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessagePartsTest {

  @Test
  void longList_isSplitIntoPartsThatClientsAccept() {
    StringValue third = StringValue.of("x".repeat(400_000));

    assertThat(MessageParts.of(Collections.nCopies(7, third)))
        .extracting(List::size)
        .containsExactly(3, 3, 1);
    assertThat(MessageParts.of(Collections.nCopies(3, third)))
        .extracting(List::size)
        .containsExactly(3);
  }
}
