package io.heliograph.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.DeleteLogRecordsResponse;
import io.heliograph.api.v1.DeletionExample;
import io.heliograph.api.v1.DeletionMatches;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.PreviewDeletionRequest;
import io.heliograph.api.v1.PreviewDeletionResponse;
import io.heliograph.cli.option.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeleteCommandTest {

  private static final PreviewDeletionResponse PREVIEW =
      PreviewDeletionResponse.newBuilder()
          .setComplete(true)
          .setDeleted(matches(12, "smith \u001b[2Jleft"))
          .setEscaped(matches(1, "CORP\\tsmith"))
          .build();

  private final Console console = new Console();
  private final List<DeleteLogRecordsRequest> deletions = new CopyOnWriteArrayList<>();

  private static DeletionMatches matches(long count, String text) {
    return DeletionMatches.newBuilder()
        .setCount(count)
        .addExamples(DeletionExample.newBuilder().setService("shop").setText(text))
        .build();
  }

  @BeforeEach
  void answer() {
    console.api.answer(AdminServiceGrpc.getPreviewDeletionMethod(), PREVIEW);
    console.api.answerBy(
        AdminServiceGrpc.getDeleteLogRecordsMethod(),
        request -> {
          deletions.add(request);
          return List.of(DeleteLogRecordsResponse.newBuilder().setDeletedCount(12).build());
        });
  }

  @AfterEach
  void close() {
    console.close();
  }

  @Test
  void dryRun_showsBothKindsOfRecordsAsText_andWinsOverYes() {
    assertThat(console.run("delete", "logs", "smith", "--dry-run", "--yes")).isZero();

    assertThat(console.out())
        .contains("Would delete 12 log records", "Would keep 1 log record ", "CORP\\tsmith", "left")
        .doesNotContain("\u001b");
    assertThat(deletions).isEmpty();
  }

  @Test
  void withoutATerminal_onlyYesDeletes() throws InterruptedException {
    assertThat(console.run("delete", "logs", "smith")).isEqualTo(2);
    assertThat(console.err()).contains("nothing was deleted", "--yes");
    assertThat(deletions).isEmpty();
    var _ = console.api.takeRequest();

    assertThat(console.run("delete", "logs", "smith", "--since=1h", "--include-escaped", "--yes"))
        .isZero();
    DeleteLogRecordsRequest previewed =
        ((PreviewDeletionRequest) console.api.takeRequest()).getLogRecords();
    assertThat(previewed.getIncludeEscaped()).isTrue();
    assertThat(previewed.getRange().getStartUnixNano()).isPositive();
    assertThat(deletions).containsExactly(previewed);
    assertThat(console.out()).contains("Deleted 12 log records");
  }

  @ParameterizedTest
  @CsvSource({"yes, 0, 1", "no, 1, 0", "'', 1, 0", ", 1, 0"})
  void atATerminal_onlyTheAnswerYesDeletes(String answer, int status, int deleted) {
    assertThat(console.runAnswering(_ -> Optional.ofNullable(answer), "delete", "logs", "smith"))
        .isEqualTo(status);
    assertThat(deletions).hasSize(deleted);
  }

  @Test
  void incompletePreview_isALowerBound_inTheQuestionToo() {
    console.api.answer(
        AdminServiceGrpc.getPreviewDeletionMethod(),
        PREVIEW.toBuilder().setComplete(false).addWarnings("shard 1 is unavailable").build());
    List<String> questions = new ArrayList<>();
    Environment.Prompt declining =
        question -> {
          questions.add(question);
          return Optional.empty();
        };

    assertThat(console.runAnswering(declining, "delete", "logs", "smith")).isEqualTo(1);

    assertThat(questions).singleElement().asString().contains("at least 12 log records");
    assertThat(console.err()).contains("shard 1 is unavailable");
  }

  @Test
  void logql_waitsForTheIndex() throws InterruptedException {
    console.run("delete", "logs", "{user=\"a\"}", "--dry-run");

    assertThat(((PreviewDeletionRequest) console.api.takeRequest()).getLogRecords().getLogql())
        .isNotEmpty();
    assertThat(console.api.takeHeader("x-heliograph-consistency")).isEqualTo("strong");
  }

  @Test
  void serverWithoutPreviews_deletesNothing() {
    console.api.forget(AdminServiceGrpc.getPreviewDeletionMethod());

    assertThat(console.run("delete", "logs", "smith", "--yes")).isEqualTo(1);
    assertThat(deletions).isEmpty();
  }

  @Test
  void conditions_mustAllMatch() throws Exception {
    console.run(
        "delete", "spans", "trace_id=ab", "url=~.*x", "user=*", "id=9007199254740993", "--dry-run");

    assertThat(((PreviewDeletionRequest) console.api.takeRequest()).getSpans().getFilter())
        .isEqualTo(
            TextFormat.parse(
                """
                all_of {
                  filters {condition {intrinsic: 'trace_id' comparison: COMPARISON_EQUAL value {string_value: 'ab'}}}
                  filters {condition {attribute: 'url' comparison: COMPARISON_MATCHES value {string_value: '.*x'}}}
                  filters {condition {attribute: 'user' comparison: COMPARISON_EXISTS}}
                  filters {any_of {
                    filters {condition {attribute: 'id' comparison: COMPARISON_EQUAL value {string_value: '9007199254740993'}}}
                    filters {condition {attribute: 'id' comparison: COMPARISON_EQUAL value {int_value: 9007199254740993}}}
                  }}
                }
                """,
                Filter.class));
  }

  @ParameterizedTest
  @ValueSource(strings = {"checkout", "a!=b", "a>=1", "a=", "{ name = \"x\" }"})
  void otherCondition_isRejected(String condition) {
    assertThat(console.run("delete", "points", condition, "--yes")).isEqualTo(2);
    assertThat(console.err()).contains("expected: KEY=VALUE");
  }
}
