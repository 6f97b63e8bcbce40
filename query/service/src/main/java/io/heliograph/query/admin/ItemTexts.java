package io.heliograph.query.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.profile.Sample;
import io.heliograph.base.profile.Stack;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.metricstore.series.Series;
import io.heliograph.profilestore.page.LoggedProfile;
import io.heliograph.profilestore.page.ProfilePage;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.AttributeVisitor;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.search.SpanDeletion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads the texts of a tenant's items on one shard.
 *
 * @param sink receives the texts of each item, on several threads
 */
record ItemTexts(
    LocalShard shard, String tenant, SearchBudget budget, Consumer<List<String>> sink) {

  /** Reads the selected items, and returns the reasons why it may have missed some. */
  List<Warning> read(Signal signal, RecordSelection items) {
    return switch (signal) {
      case LOGS -> shard.logs().scanDeletion(tenant, items::edit, budget, this::readRecords);
      case TRACES ->
          shard
              .traces()
              .scanDeletion(
                  tenant,
                  () -> new SpanDeletion(items.filter(), items.range()),
                  budget,
                  this::readSpans);
      case PROFILES ->
          shard
              .profiles()
              .scanDeletion(tenant, items.filter(), items.range(), budget, this::readFunctions);
      case METRICS ->
          LabelCopies.scan(
              shard,
              tenant,
              Filter.and(items.filter(), new Filter.Not(TextCopy.ALERTS)),
              items.range(),
              budget,
              this::readSeries);
    };
  }

  private void readRecords(PageReader columns, RowSet rows) {
    RecordPage page = new RecordPage(columns);
    for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
      Texts texts = new Texts(new ArrayList<>());
      texts.all.add(DeletionExamples.text(page.body(row)));
      texts.all.add(page.eventName(row));
      page.attributes(Level.ITEM).visit(row, texts);
      page.attributes(Level.RESOURCE).visit(page.resourceRow(row), texts);
      sink.accept(texts.all);
    }
  }

  private void readSpans(PageReader columns, RowSet rows) {
    SpanPage page = new SpanPage(columns);
    AttributeColumns own = page.attributes(Level.ITEM);
    AttributeColumns resources = page.attributes(Level.RESOURCE);
    AttributeColumns events = page.attributes(Level.EVENT);
    LongColumn eventCounts = page.eventCounts();
    int event = 0;
    for (int row = 0; row < page.rowCount(); row++) {
      int eventsEnd = event + (eventCounts.count() == 0 ? 0 : (int) eventCounts.at(row));
      if (rows.contains(row)) {
        Texts texts = new Texts(new ArrayList<>());
        texts.all.add(page.names().at(row).utf8());
        if (page.statusMessages().count() > 0) {
          texts.all.add(page.statusMessages().at(row).utf8());
        }
        own.visit(row, texts);
        resources.visit((int) page.resources().at(row), texts);
        for (; event < eventsEnd; event++) {
          events.visit(event, texts);
        }
        sink.accept(texts.all);
      }
      event = eventsEnd;
    }
  }

  /** Only the names of functions are copied from profiles, so each counts as an item. */
  private void readFunctions(PageReader page, RowSet rows) {
    Set<Stack> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    for (LoggedProfile logged : ProfilePage.read(page, rows)) {
      for (Sample sample : logged.profile().samples()) {
        for (Stack stack = sample.stack(); visited.add(stack); stack = stack.caller()) {
          sink.accept(List.of(stack.leaf().function()));
        }
      }
    }
  }

  private void readSeries(Series series) {
    sink.accept(
        List.of(
            String.join(" ", DeletionExamples.values(series.attributes()).values()),
            String.join(" ", DeletionExamples.values(series.resource()).values())));
  }

  /** Collects the values of attributes. */
  private record Texts(List<String> all) implements AttributeVisitor {

    @Override
    public void bytes(
        byte[] key,
        int keyOffset,
        int keyLength,
        ValueType type,
        byte[] value,
        int from,
        int size) {
      all.add(new String(value, from, size, UTF_8));
    }

    @Override
    public void integer(byte[] key, int keyOffset, int keyLength, long value) {
      all.add(Long.toString(value));
    }
  }
}
