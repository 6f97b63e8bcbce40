package io.heliograph.receiver.profile;

import io.heliograph.base.profile.wire.Message;
import io.heliograph.base.profile.wire.ProfileException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * The entries of a table that samples refer to, each of which is read at most once. Confined to one
 * thread.
 */
final class Memo<T> {
  private final Map<Long, T> known = new HashMap<>();
  private final LongFunction<T> reader;

  /**
   * @param reader must not use this table
   */
  Memo(LongFunction<T> reader) {
    this.reader = reader;
  }

  /** A table whose entries are named by their positions. */
  static <T> Memo<T> byIndex(List<Message> entries, String name, Function<Message, T> reader) {
    return new Memo<>(index -> reader.apply(Message.at(entries, index, name)));
  }

  /** A table whose entries have an ID in their first field. */
  static <T> Memo<T> byId(List<Message> entries, String name, Function<Message, T> reader) {
    Map<Long, Message> byId = new HashMap<>();
    entries.forEach(each -> byId.put(each.number(1), each));
    return new Memo<>(id -> {
      Message found = byId.get(id);
      if (found == null) {
        throw new ProfileException(name + " " + id + " does not exist");
      }
      return reader.apply(found);
    });
  }

  T at(long key) {
    return known.computeIfAbsent(key, reader::apply);
  }
}
