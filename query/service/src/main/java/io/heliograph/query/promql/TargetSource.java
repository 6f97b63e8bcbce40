package io.heliograph.query.promql;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.storage.table.LongMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * The label {@code job} or {@code instance} of resources, as in {@link ResourceNaming}. An empty
 * value counts as absent. Confined to one thread.
 */
final class TargetSource extends LabelSource {

  private final AttributeSource name;
  private final AttributeSource namespace;

  /** The numbers of qualified names, by the numbers of their two halves. */
  private final LongMap qualified = new LongMap(4);

  /**
   * @param namespace precedes the name and a slash, where a resource has both
   */
  TargetSource(AttributeSource name, AttributeSource namespace) {
    super(name.index, PartKind.RESOURCE, name.values);
    this.name = name;
    this.namespace = namespace;
  }

  @Override
  int id(int ordinal) {
    int plain = name.id(ordinal);
    if (plain <= ValueIds.EMPTY) {
      return ABSENT;
    }
    int qualifier = namespace.id(ordinal);
    if (qualifier <= ValueIds.EMPTY) {
      return plain;
    }
    long halves = ((long) qualifier << Integer.SIZE) | plain;
    int id = qualified.get(halves);
    if (id == LongMap.ABSENT) {
      id = values.id(values.text(qualifier) + "/" + values.text(plain));
      var _ = qualified.putIfAbsent(halves, id);
    }
    return id;
  }

  @Override
  void expect(int calls) {
    name.expect(calls);
    namespace.expect(calls);
  }

  @Override
  Optional<List<byte[]>> terms(Set<String> texts) {
    return ValueMatcher.withEnds(texts, '/').flatMap(name::terms);
  }

  @Override
  long scanCost(String prefix) {
    return namespace.isEmpty() ? name.scanCost(prefix) : super.scanCost(prefix);
  }

  @Override
  boolean anyValue(String prefix, BiPredicate<String, TermLookup.Parts> test) {
    return namespace.isEmpty() ? name.anyValue(prefix, test) : super.anyValue(prefix, test);
  }
}
