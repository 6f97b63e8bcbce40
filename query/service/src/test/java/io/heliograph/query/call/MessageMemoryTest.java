package io.heliograph.query.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageMemoryTest {

  private static double expansion(MessageMemory form, Span.Builder span, long freeBytes) {
    ByteString encoded = span.build().toByteString();
    return (double) form.of(Span.getDescriptor(), List.of(encoded), freeBytes) / encoded.size();
  }

  private static Span.Builder named(String character) {
    return Span.newBuilder().setName(character.repeat(10_000));
  }

  @Test
  void empty_messages_expand_far_more_than_a_long_string() {
    Span.Builder events =
        Span.newBuilder().addAllEvents(Collections.nCopies(1_000, Span.Event.getDefaultInstance()));

    assertThat(expansion(MessageMemory.OBJECTS, events, 0)).isEqualTo(28);
    assertThat(expansion(MessageMemory.OBJECTS, named("x"), 0)).isBetween(2.0, 2.1);
  }

  @Test
  void json_counts_the_escapes_of_control_characters() {
    assertThat(expansion(MessageMemory.OBJECTS_AND_JSON, named("x"), 0)).isBetween(5.0, 5.1);
    assertThat(expansion(MessageMemory.OBJECTS_AND_JSON, named("\1"), 0)).isBetween(19.9, 20.1);
  }

  @Test
  void with_ample_memory_the_worst_case_replaces_the_count() {
    assertThat(expansion(MessageMemory.OBJECTS, named("x"), 1L << 30))
        .isEqualTo(MessageMemory.EXPANSION_MAX);
  }
}
