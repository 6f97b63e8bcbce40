package io.heliograph.storage.filter;

import java.util.List;

/**
 * Feeds a filter into a hash, so that a cursor is accepted only for the query that it came from.
 * Cursors outlive restarts and upgrades, so neither the order nor the names of the classes may
 * change. Confined to one thread.
 */
public abstract class FilterHash {

  protected FilterHash() {}

  protected abstract void text(String text);

  protected abstract void count(int count);

  protected abstract void flag(boolean flag);

  protected abstract void field(Field field);

  protected abstract void value(Value value);

  protected final void filter(Filter filter) {
    text(filter.getClass().getSimpleName());
    if (filter instanceof Filter.Leaf leaf) {
      field(leaf.field());
    }
    switch (filter) {
      case Filter.All _, Filter.None _, Filter.Exists _ -> {}
      case Filter.And and -> filters(and.parts());
      case Filter.Or or -> filters(or.parts());
      case Filter.Not not -> filter(not.part());
      case Filter.Compare compare -> {
        text(compare.comparison().name());
        value(compare.value());
      }
      case Filter.In in -> {
        count(in.values().size());
        in.values().forEach(this::value);
      }
      case Filter.Regex regex -> text(regex.pattern());
      case Filter.Word word -> text(word.word());
      case Filter.Phrase phrase -> text(phrase.text());
      case Filter.WordPrefix prefix -> text(prefix.prefix());
      case Filter.Substring substring -> {
        text(substring.text());
        flag(substring.ignoreCase());
      }
    }
  }

  private void filters(List<Filter> parts) {
    count(parts.size());
    parts.forEach(this::filter);
  }
}
