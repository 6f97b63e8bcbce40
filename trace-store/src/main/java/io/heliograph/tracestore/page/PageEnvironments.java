package io.heliograph.tracestore.page;

import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.wire.trace.EnvironmentKeys;
import java.util.Arrays;

/** The deployment environment of each resource of a page. Immutable once constructed. */
final class PageEnvironments {

  private final BytesDictionary names = new BytesDictionary();
  private final int[] environmentByResource;
  private final String[] texts;

  PageEnvironments(SpanPage page) {
    AttributeColumns resources = page.attributes(Level.RESOURCE);
    environmentByResource = new int[page.services().count()];
    var _ = names.add(Bytes.EMPTY);
    for (String key : EnvironmentKeys.ALL) {
      resources.forEach(
          Bytes.utf8(key)::equals,
          (_, type, rows, values) -> {
            if (type == ValueType.STRING) {
              fill(rows, ((Values.Text) values.get()).column());
            }
          });
    }
    texts = new String[names.size()];
    Arrays.setAll(texts, number -> names.entry(number).utf8());
  }

  private void fill(int[] resources, BytesColumn values) {
    for (int index = 0; index < resources.length; index++) {
      if (environmentByResource[resources[index]] == 0) {
        int entry = values.entryOf(index);
        environmentByResource[resources[index]] =
            names.add(values.data(), values.start(entry), values.length(entry));
      }
    }
  }

  /** The number of a resource's environment. */
  int of(int resource) {
    return environmentByResource[resource];
  }

  /** An environment's name; empty for resources without one. */
  String name(int number) {
    return texts[number];
  }
}
