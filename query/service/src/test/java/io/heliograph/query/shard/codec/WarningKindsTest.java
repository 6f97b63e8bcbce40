package io.heliograph.query.shard.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.storage.budget.Truncation;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Kinds between shards and in API messages. */
class WarningKindsTest {
  /** All texts look like a limit, so a kind that is derived from the text is wrong. */
  private static final List<Warning> ALL =
      Arrays.stream(WarningKind.values())
          .map(kind -> kind.warning("search was cancelled " + kind))
          .toList();

  record Part(List<Warning> warnings, int count) {}

  record Parts(List<Part> parts, String last) {}

  @Test
  void shard_sendsEveryKind() {
    ShardCodec<Parts> codec = ShardCodecs.DEFAULT.of(Parts.class);
    Parts sent = new Parts(List.of(new Part(ALL, 7)), "end");

    assertThat(codec.decode(codec.encode(sent))).isEqualTo(sent);
  }

  @Test
  void messageWithoutALengthPrefix_cannotHaveWarnings() {
    assertThatThrownBy(() -> ShardCodecs.DEFAULT.of(Warning[].class))
        .hasMessageContaining("wrap it in a record");
  }

  @Test
  void apiMessage_hasEveryKind_andEachTextOnce() throws InvalidProtocolBufferException {
    QueryStatistics generated =
        ApiWarnings.add(ApiWarnings.add(QueryStatistics.newBuilder(), ALL), ALL).build();
    DynamicMessage dynamic =
        ApiWarnings.add(DynamicMessage.newBuilder(QueryStatistics.getDescriptor()), ALL).build();

    assertThat(ApiWarnings.of(generated)).isEqualTo(ALL);
    assertThat(QueryStatistics.parseFrom(dynamic.toByteString())).isEqualTo(generated);
  }

  @Test
  void kindOfALaterRelease_isOther() {
    QueryStatistics later =
        QueryStatistics.newBuilder().addWarnings("new").putWarningKindsValue("new", 999).build();

    assertThat(ApiWarnings.of(later)).containsExactly(Warning.other("new"));
  }

  @Test
  void exhaustedMemoryPool_truncatesTheResult() {
    Warning warning = Warning.of(new CapacityExceededException("full")).prefixed("spans: ");

    assertThat(Truncation.of(List.of(warning))).contains(Truncation.NOTHING_COVERED);
  }
}
