package io.heliograph.query.explain.compare;

import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.LevelItems;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import java.util.List;

/** A page of spans or of log records, one row each. Confined to the thread that evaluates it. */
public interface ItemPage {

  /**
   * A field that is no attribute.
   *
   * @param level whose table has a value in each row
   * @param isZeroAbsent whether the number 0 stands for no value; an empty text always does
   */
  record Intrinsic(String name, Level level, boolean isZeroAbsent) {}

  /** The items that are read: others are of no interest. */
  RowSet rows();

  /** By what ranges of time choose items, unix nanoseconds. */
  LongColumn times();

  /** The fields besides attributes that say something of an item: no IDs, no times, no bodies. */
  List<Intrinsic> intrinsics();

  /** The column of such a field; empty if the page has none. */
  List<Values> resolve(Field field);

  /** The levels at which items have attributes. */
  List<Level> levels();

  AttributeColumns attributes(Level level);

  /**
   * The items that the rows of a level's table stand for.
   *
   * @param weights of the items, and one that is 0
   */
  LevelItems items(Level level, long[] weights);
}
