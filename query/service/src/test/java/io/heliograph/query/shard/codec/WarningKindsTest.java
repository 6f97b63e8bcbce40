package io.heliograph.query.shard.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.storage.budget.Truncation;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kinds between shards and in API messages. */
class WarningKindsTest {
  /** All texts look like a limit, so a kind that is derived from the text is wrong. */
  private static final List<Warning> ALL =
      Arrays.stream(WarningKind.values())
          .map(kind -> kind.warning("search was cancelled " + kind))
          .toList();

  record Part<W>(List<W> warnings, int count) {}

  record Current(List<Part<Warning>> parts, String last) {}

  record Released(List<Part<String>> parts, String last) {}

  private static final ShardCodec<Current> CODEC = ShardCodecs.DEFAULT.of(Current.class);
  private static final ShardCodec<Released> RELEASED =
      new CodecDerivation(Map.of()).of(Released.class);

  @Test
  void shard_sendsEveryKind_andAReleaseReadsTheTexts() {
    Current sent = new Current(List.of(new Part<>(ALL, 7)), "end");
    byte[] bytes = CODEC.encode(sent);

    assertThat(CODEC.decode(bytes)).isEqualTo(sent);
    assertThat(RELEASED.read(new ByteInput(bytes)))
        .isEqualTo(new Released(List.of(new Part<>(Warning.texts(ALL), 7)), "end"));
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          QUERY_LIMIT    | the search ended early: search row limit exceeded (9); narrow the query
          QUERY_LIMIT    | search was cancelled
          ATTEMPT_ENDED  | search attempt limit exceeded (no sample is available yet); ask for
          ITEM_TOO_LARGE | trace 1f omitted: its spans exceed the search memory limit
          DISTANT_SPANS  | traces lack any spans that start more than 10 minutes from the counted
          SAMPLED        | counts are estimated from a sample of 5,000 records
          SAMPLE_REDUCED | the sample was reduced, because reading it took too long
          DATA_LOST      | corrupt ingest log: file 10
          DATA_LOST      | no longer in the ingest log: frames 1 to 5
          DEAD_LETTERED  | dead-lettered: file 10
          INGEST_LIMIT   | cardinality limit reached: further metrics are affected
          THINNED        | retention rules have removed some traces between 10:00 and 11:00
          OUTSIDE_SCOPE  | the service cart is outside your scope, so its data is hidden
          OTHER          | their series may also count spans that retention rules have removed
          """)
  void warningOfARelease_getsItsKindFromTheText(WarningKind kind, String text) {
    byte[] bytes = RELEASED.encode(new Released(List.of(new Part<>(List.of(text), 1)), ""));

    assertThat(CODEC.decode(bytes).parts().getFirst().warnings())
        .containsExactly(kind.warning(text));
    assertThat(ApiWarnings.of(QueryStatistics.newBuilder().addWarnings(text).build()))
        .containsExactly(kind.warning(text));
  }
}
