package io.heliograph.logindex;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.logindex.facet.FieldFacet;
import io.heliograph.logindex.facet.FieldFacet.ValueCount;
import io.heliograph.logindex.facet.LogFacets;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFacetsRandomizedTest {

  private static final int ROUNDS = 30;
  private static final int ALL_VALUES = 1_000;

  private final SplittableRandom random = Seeds.random("LogFacetsRandomizedTest");
  private final RandomLogs logs = new RandomLogs(random, LogIndexFixture.START_UNIX_NANOS, 1_000);

  @TempDir private Path directory;

  /** Every facet matches a count over all records, for pages in every state. */
  @Test
  void anyFacets_equalTheModel() {
    LogIndexConfig config = SmallConfig.of(30, Duration.ofSeconds(40));
    try (LogIndexFixture fixture = new LogIndexFixture(config, directory)) {
      for (int round = 0; round < ROUNDS; round++) {
        fixture.send(logs.request(60));
        if (random.nextInt(4) == 0) {
          fixture.pass(Duration.ofSeconds(random.nextBoolean() ? 11 : 41));
        }
        check(fixture, filter(), List.of());
        check(fixture, filter(), List.of(LogFields.SPAN_ID, LogFields.BODY));
        check(fixture, filter(), List.of(Field.anyAttribute("code"), LogFields.SERVICE));
      }
    }
  }

  private Filter filter() {
    return switch (random.nextInt(4)) {
      case 0 -> Filter.ALL;
      case 1 -> new Filter.Word(LogFields.BODY, "refused");
      case 2 -> Filter.not(Filter.exists(LogFields.SERVICE));
      default -> Filter.exists(Field.anyAttribute("code"));
    };
  }

  private static void check(LogIndexFixture fixture, Filter filter, List<Field> fields) {
    LogFacets facets =
        fixture
            .index()
            .facets(
                TenantScope.all(LogIndexFixture.TENANT),
                TimeRange.ALL,
                filter,
                fields,
                Sampling.NONE,
                fixture.budget())
            .top(ALL_VALUES);

    List<ModelRecord> matching =
        fixture.records.stream().filter(record -> ReferenceFilter.matches(filter, record)).toList();
    assertThat(facets.statistics().warnings()).isEmpty();
    assertThat(facets.total()).isEqualTo(matching.size());
    assertThat(counts(facets)).as("%s %s", filter, fields).isEqualTo(counts(matching, fields));
    for (FieldFacet facet : facets.facets()) {
      assertThat(facet.undercount()).isZero();
      assertThat(facet.distinct()).isEqualTo(facet.values().size());
      assertThat(facet.values()).isSortedAccordingTo((a, b) -> Long.compare(b.count(), a.count()));
    }
  }

  private static Map<Field, Map<Object, Long>> counts(LogFacets facets) {
    Map<Field, Map<Object, Long>> counts = new HashMap<>();
    for (FieldFacet facet : facets.facets()) {
      Map<Object, Long> values = new HashMap<>();
      long listed = 0;
      for (ValueCount value : facet.values()) {
        values.put(value.value(), value.count());
        listed += value.count();
      }
      if (listed < facet.records()) {
        values.put("unlisted", facet.records() - listed);
      }
      counts.put(facet.field(), values);
    }
    return counts;
  }

  private static Map<Field, Map<Object, Long>> counts(
      List<ModelRecord> records, List<Field> chosen) {
    Map<Field, Map<Object, Long>> counts = new HashMap<>();
    BiConsumer<Field, Object> sink =
        (field, value) ->
            counts.computeIfAbsent(field, ignored -> new HashMap<>()).merge(value, 1L, Long::sum);
    for (ModelRecord record : records) {
      for (Field field : chosen.isEmpty() ? every(record) : atEachLevel(chosen)) {
        ReferenceFilter.wholeValues(record, field).forEach(value -> sink.accept(field, value));
      }
    }
    return counts;
  }

  private static List<Field> atEachLevel(List<Field> chosen) {
    List<Field> fields = new ArrayList<>();
    for (Field field : chosen) {
      if (field instanceof Field.Attribute attribute) {
        attribute.levels().forEach(level -> fields.add(Field.attribute(level, field.name())));
      } else {
        fields.add(field);
      }
    }
    return fields;
  }

  private static List<Field> every(ModelRecord record) {
    List<Field> fields =
        new ArrayList<>(
            List.of(
                LogFields.SERVICE,
                LogFields.SEVERITY,
                LogFields.SEVERITY_TEXT,
                LogFields.EVENT_NAME,
                LogFields.SCOPE_NAME,
                LogFields.SCOPE_VERSION));
    record.resource().getAttributesList().stream()
        .map(attribute -> Field.attribute(Level.RESOURCE, attribute.getKey()))
        .filter(field -> !field.name().equals("service.name"))
        .distinct()
        .forEach(fields::add);
    record.scope().getAttributesList().stream()
        .map(attribute -> Field.attribute(Level.SCOPE, attribute.getKey()))
        .distinct()
        .forEach(fields::add);
    record.record().getAttributesList().stream()
        .map(attribute -> Field.attribute(Level.ITEM, attribute.getKey()))
        .distinct()
        .forEach(fields::add);
    return fields;
  }
}
