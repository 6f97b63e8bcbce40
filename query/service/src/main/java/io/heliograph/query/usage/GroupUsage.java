package io.heliograph.query.usage;

import com.google.common.collect.Comparators;
import io.heliograph.api.v1.LogPatternUsage;
import io.heliograph.api.v1.OperationUsage;
import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.storage.usage.PageUsage;
import io.heliograph.tracestore.catalogue.OperationSeries;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The usage of the operations or log patterns of one signal. Rollups count a group's items, and a
 * sample of pages gives their mean size.
 *
 * <p>Rollups also count the items that retention rules have removed. If their total is not that of
 * the stored items, the sample gives the counts too. Confined to one thread.
 */
final class GroupUsage {

  /** Allows for the items that arrive between the two reads. */
  private static final double COUNT_TOLERANCE = 0.01;

  /** A pattern has no service. */
  private record Key(String service, String name) {}

  private record Row(Key key, long itemCount, long sizeBytes, Group group) {}

  private static final class Group {
    long counted;
    long estimated;
    long estimatedBytes;
    boolean hasDate;
    boolean hasText;

    boolean isSampled() {
      return estimated > 0;
    }
  }

  private static final Comparator<Row> LARGEST =
      Comparator.comparingLong((Row row) -> -row.sizeBytes)
          .thenComparingLong(row -> -row.itemCount)
          .thenComparing(row -> row.key.service)
          .thenComparing(row -> row.key.name);

  private final PageUsage stored;
  private final Map<Key, Group> groups = new HashMap<>();
  private final Map<String, TemplateRegex> patterns = new LinkedHashMap<>();

  private GroupUsage(PageUsage stored) {
    this.stored = stored;
  }

  static GroupUsage ofOperations(PageUsage stored, List<OperationSeries> rollups) {
    GroupUsage usage = new GroupUsage(stored);
    for (OperationSeries operation : rollups) {
      usage.group(operation.service(), operation.name()).counted +=
          operation.steps().getFirst().red().storedSpanCount();
    }
    stored.groups().forEach(one -> usage.add(one.group().service(), one.group().name(), one));
    return usage;
  }

  static GroupUsage ofPatterns(PageUsage stored, List<MessagePattern> summaries) {
    GroupUsage usage = new GroupUsage(stored);
    for (MessagePattern pattern : summaries) {
      usage.group("", pattern.template()).counted += pattern.count();
      usage.patterns.computeIfAbsent(pattern.template(), TemplateRegex::new);
    }
    stored.groups().forEach(one -> usage.add("", usage.patternOf(one.group().name()), one));
    return usage;
  }

  /** A page has few records, so its patterns can be narrower than those of the whole range. */
  private String patternOf(String template) {
    if (patterns.containsKey(template)) {
      return template;
    }
    TemplateRegex sampled = new TemplateRegex(template);
    return patterns.values().stream()
        .filter(pattern -> pattern.covers(sampled))
        .reduce((wider, next) -> wider.covers(next) ? next : wider)
        .orElse(sampled)
        .template();
  }

  private Group group(String service, String name) {
    return groups.computeIfAbsent(new Key(service, name), _ -> new Group());
  }

  private void add(String service, String name, PageUsage.OfGroup sampled) {
    Group group = group(service, name);
    group.estimated += sampled.rows();
    group.estimatedBytes += sampled.sizeBytes();
    group.hasDate |= sampled.group().hasDate();
    group.hasText |= sampled.group().isText();
  }

  /** Whether the item counts come from rollups, and not from the sample. */
  boolean isCounted() {
    long items = stored.services().stream().mapToLong(PageUsage.OfService::rows).sum();
    long counted = groups.values().stream().mapToLong(group -> group.counted).sum();
    return Math.abs(counted - items) <= COUNT_TOLERANCE * items;
  }

  /** The number of groups that have items. */
  long count() {
    return rows().size();
  }

  List<OperationUsage> largestOperations(int limit) {
    return largest(limit).stream()
        .map(row ->
            OperationUsage.newBuilder()
                .setService(row.key.service)
                .setName(row.key.name)
                .setSpanCount(row.itemCount)
                .setSizeBytes(row.sizeBytes)
                .setFilter(RuleFilters.operation(row.key.service, row.key.name))
                .build())
        .toList();
  }

  List<LogPatternUsage> largestPatterns(int limit) {
    List<Row> largest = largest(limit);
    TemplateIndex all =
        new TemplateIndex(
            patterns.values(),
            largest.stream().map(row -> new TemplateRegex(row.key.name)).toList());
    return largest.stream()
        .map(row ->
            LogPatternUsage.newBuilder()
                .setTemplate(row.key.name)
                .setRecordCount(row.itemCount)
                .setSizeBytes(row.sizeBytes)
                .setFilter(filter(row.key.name, row.group, all))
                .build())
        .toList();
  }

  /** The line filter of a rule removes only records whose body is a string. */
  private static String filter(String template, Group group, TemplateIndex all) {
    TemplateRegex pattern = new TemplateRegex(template);
    return group.isSampled() && !group.hasText
        ? ""
        : RuleFilters.pattern(
            pattern, group.hasDate || !group.isSampled(), all.candidates(pattern));
  }

  private List<Row> largest(int limit) {
    return rows().stream().collect(Comparators.least(limit, LARGEST));
  }

  private List<Row> rows() {
    boolean isCounted = isCounted();
    Map<String, Double> meanBytes = meanBytesByService();
    return groups.entrySet().stream()
        .map(entry -> {
          Group group = entry.getValue();
          long items = isCounted ? group.counted : group.estimated;
          double itemBytes =
              group.isSampled()
                  ? (double) group.estimatedBytes / group.estimated
                  : meanBytes.getOrDefault(entry.getKey().service, 0.0);
          return new Row(entry.getKey(), items, Math.round(items * itemBytes), group);
        })
        .filter(row -> row.itemCount > 0)
        .toList();
  }

  /** The size of an item of a group that is not in the sample. The empty name has all services. */
  private Map<String, Double> meanBytesByService() {
    Map<String, Double> means = new HashMap<>();
    double sizeBytes = 0;
    long items = 0;
    for (PageUsage.OfService service : stored.services()) {
      means.put(service.name(), (double) service.sizeBytes() / Math.max(1, service.rows()));
      sizeBytes += service.sizeBytes();
      items += service.rows();
    }
    means.put("", sizeBytes / Math.max(1, items));
    return means;
  }
}
