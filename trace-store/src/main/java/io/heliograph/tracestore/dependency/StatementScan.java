package io.heliograph.tracestore.dependency;

import io.heliograph.tracestore.page.PageCall;
import io.heliograph.tracestore.page.PageRelations;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.wire.trace.OtherNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Groups a shard's calls by normalized statement. Immutable. */
public record StatementScan(CallSample sample) implements DependencyRead<StatementScan.Result> {

  /** The calls of further statements are counted under {@link OtherNames#NAME}. */
  static final int STATEMENTS_MAX = 10_000;

  /** Memory in bytes, excluding the text. */
  private static final long STATEMENT_BYTES = 1_500;

  private static final long REPEAT_BYTES = 112;

  /** The statements of a shard, unordered. Confined to one thread. */
  public record Result(
      List<StatementCalls> statements, List<RepeatedCalls> repeats, ReadOutcome outcome) {}

  private record PageResult(List<StatementCalls> statements, List<RepeatedCalls> repeats) {}

  @Override
  public Result read(TraceReads reads) {
    Map<String, StatementCalls> statements = new HashMap<>();
    List<RepeatedCalls> repeats = new ArrayList<>();
    sample.read(
        reads,
        StatementScan::evaluate,
        page -> {
          page.statements().forEach(calls -> add(calls, statements, reads));
          reads.reserve(REPEAT_BYTES * page.repeats().size());
          repeats.addAll(page.repeats());
        });
    return new Result(List.copyOf(statements.values()), repeats, reads.outcome());
  }

  private static PageResult evaluate(SpanPage page, List<PageCall> calls) {
    PageStatements texts = new PageStatements(page);
    PageRelations spans = new PageRelations(page);
    PageResult found = new PageResult(new ArrayList<>(), new ArrayList<>());
    calls.stream()
        .collect(Collectors.groupingBy(call -> texts.of(call.row())))
        .forEach((text, group) -> {
          found.statements().add(StatementCalls.of(text, group, spans));
          found.repeats().addAll(RepeatedCalls.of(text, group, spans, texts));
        });
    return found;
  }

  private static void add(StatementCalls calls, Map<String, StatementCalls> all, TraceReads reads) {
    boolean isNew = !all.containsKey(calls.text());
    if (isNew && all.size() >= STATEMENTS_MAX) {
      all.merge(OtherNames.NAME, calls.withText(OtherNames.NAME), StatementCalls::plus);
      return;
    }
    reads.reserve(isNew ? STATEMENT_BYTES + calls.text().length() : 0);
    all.merge(calls.text(), calls, StatementCalls::plus);
  }
}
