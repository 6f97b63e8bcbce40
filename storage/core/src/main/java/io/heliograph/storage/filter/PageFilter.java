package io.heliograph.storage.filter;

import io.heliograph.regex.ByteSearch;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.RowSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A filter compiled for evaluation on pages: constants are encoded, words tokenized and regular
 * expressions compiled. Confined to one thread at a time.
 */
public final class PageFilter {

  /** A node of the compiled filter. */
  private sealed interface Node {}

  private record Constant(boolean all) implements Node {}

  /** The parts are reordered so that the most selective run early; see {@link #and}. */
  private record And(List<Node> parts) implements Node {
    And {
      parts = new ArrayList<>(parts);
    }
  }

  private record Or(List<Node> parts) implements Node {}

  /**
   * A text search among alternatives, or a negated one. It has not selected the page, so the index
   * is consulted before the strings are decoded.
   */
  private record Guarded(Filter filter, Node part) implements Node {}

  private record Not(Node part) implements Node {}

  private record Leaf(Filter.Leaf filter, ValuePredicate test) implements Node {}

  /** Testing one string costs about as much as a bulk search through this many. */
  private static final int ENTRIES_PER_SINGLE_TEST = 16;

  /** The same, if the bulk search must also decompress them. */
  private static final int COMPRESSED_ENTRIES_PER_SINGLE_TEST = 4;

  /** The {@link #effort} of a search within strings. */
  private static final int TEXT_SEARCH_EFFORT = 5;

  private final Node root;

  private PageFilter(Node root) {
    this.root = root;
  }

  /**
   * Compiles {@code filter}.
   *
   * @throws IllegalArgumentException if a regular expression is malformed or a search string has no
   *     words
   */
  public static PageFilter compile(Filter filter) {
    return compile(filter, WordMatcher.SEARCH);
  }

  /** The same, with another matcher of words. */
  public static PageFilter compile(Filter filter, WordMatcher words) {
    return new PageFilter(node(filter, words, words.negated()));
  }

  /**
   * @param negated the matcher below the next negation
   */
  private static Node node(Filter filter, WordMatcher words, WordMatcher negated) {
    return switch (filter) {
      case Filter.All all -> new Constant(true);
      case Filter.None none -> new Constant(false);
      case Filter.And and ->
          new And(
              and.parts().stream()
                  .sorted(Comparator.comparingInt(PageFilter::effort))
                  .map(part -> node(part, words, negated))
                  .toList());
      case Filter.Or or ->
          new Or(alternatives(or).stream().map(part -> guarded(part, words, negated)).toList());
      case Filter.Not not -> new Not(guarded(not.part(), negated, words));
      case Filter.Compare compare ->
          new Leaf(compare, ComparisonPredicates.of(compare.comparison(), compare.value()));
      case Filter.In in -> new Leaf(in, ComparisonPredicates.AnyOf.of(in.values()));
      case Filter.Exists exists -> new Leaf(exists, new ComparisonPredicates.Anything());
      case Filter.Regex regex -> new Leaf(regex, RegexPredicate.of(words.pattern(regex)));
      case Filter.Word word -> new Leaf(word, words.phrase(word.word(), false));
      case Filter.Phrase phrase -> new Leaf(phrase, words.phrase(phrase.text(), false));
      case Filter.WordPrefix prefix -> new Leaf(prefix, words.phrase(prefix.prefix(), true));
      case Filter.Substring substring ->
          new Leaf(substring, TextPredicates.substring(substring.text(), substring.ignoreCase()));
    };
  }

  /** Joins the IDs of each field, so that a list of 100 reads its columns once. */
  private static List<Filter> alternatives(Filter.Or or) {
    Map<Field, List<Value>> ids = new LinkedHashMap<>();
    List<Filter> parts = new ArrayList<>();
    for (Filter part : or.parts()) {
      if (part instanceof Filter.Compare(Field field, Filter.Comparison comparison, Value.Binary id)
          && comparison == Filter.Comparison.EQUAL) {
        ids.computeIfAbsent(field, _ -> new ArrayList<>()).add(id);
      } else {
        parts.add(part);
      }
    }
    ids.forEach((field, values) -> parts.add(new Filter.In(field, values)));
    return parts;
  }

  private static Node guarded(Filter part, WordMatcher words, WordMatcher negated) {
    return effort(part) >= TEXT_SEARCH_EFFORT
        ? new Guarded(part, node(part, words, negated))
        : node(part, words, negated);
  }

  /** The predicate that a filter of one field applies to its values. */
  public static ValuePredicate valuePredicate(Filter filter) {
    return valuePredicate(filter, WordMatcher.SEARCH);
  }

  /** The same, with another matcher of words. */
  public static ValuePredicate valuePredicate(Filter filter, WordMatcher words) {
    return ((Leaf) node(filter, words, words)).test();
  }

  /**
   * Ranks the parts of a conjunction: cheap and selective parts come first, so that the others are
   * evaluated for few rows.
   */
  private static int effort(Filter filter) {
    return switch (filter) {
      case Filter.All all -> 0;
      case Filter.None none -> 0;
      case Filter.Compare(Field.Attribute field, Filter.Comparison comparison, Value value)
          when comparison == Filter.Comparison.EQUAL ->
          1;
      case Filter.Compare compare -> compare.comparison() == Filter.Comparison.EQUAL ? 2 : 3;
      case Filter.In in -> 2;
      case Filter.Exists exists -> 3;
      case Filter.Not not -> effort(not.part()) + 1;
      case Filter.And and -> greatestEffort(and.parts());
      case Filter.Or or -> greatestEffort(or.parts());
      case Filter.Word word -> TEXT_SEARCH_EFFORT;
      case Filter.Phrase phrase -> TEXT_SEARCH_EFFORT;
      case Filter.WordPrefix prefix -> TEXT_SEARCH_EFFORT;
      case Filter.Substring substring -> TEXT_SEARCH_EFFORT;
      case Filter.Regex regex -> TEXT_SEARCH_EFFORT + 1;
    };
  }

  private static int greatestEffort(List<Filter> parts) {
    return parts.stream().mapToInt(PageFilter::effort).max().orElse(0);
  }

  /**
   * Returns exactly the matching rows of a page. The caller owns the set.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the time, byte or row
   *     limit is exceeded
   */
  public RowSet evaluate(ColumnResolver page, SearchBudget budget) {
    return evaluate(page, RowSet.all(page.rowCount()), budget);
  }

  /** Evaluates only some rows, which is cheaper. The result for the other rows is undefined. */
  public RowSet evaluate(ColumnResolver page, RowSet among, SearchBudget budget) {
    if (!(root instanceof Constant)) {
      budget.reading(page.rowCount());
    }
    return evaluate(root, page, among, budget);
  }

  /**
   * @param among the rows of interest; the result for other rows is undefined
   */
  private static RowSet evaluate(
      Node node, ColumnResolver page, RowSet among, SearchBudget budget) {
    return switch (node) {
      case Constant constant ->
          constant.all() ? RowSet.all(page.rowCount()) : RowSet.none(page.rowCount());
      case And and -> and(and, page, among, budget);
      case Or or -> or(or, page, among, budget);
      case Guarded(Filter filter, Node part) ->
          page.canMatch(filter)
              ? evaluate(part, page, among, budget)
              : RowSet.none(page.rowCount());
      case Not not -> {
        RowSet rows = evaluate(not.part(), page, among, budget);
        rows.flip();
        yield rows;
      }
      case Leaf leaf -> leaf(leaf, page, among, budget);
    };
  }

  private static RowSet and(And and, ColumnResolver page, RowSet among, SearchBudget budget) {
    RowSet rows = RowSet.none(page.rowCount());
    rows.or(among);
    int next = 0;
    while (next < and.parts().size() && !rows.isEmpty()) {
      rows.and(evaluate(and.parts().get(next), page, rows, budget));
      next++;
    }
    // A part that eliminated all rows moves forward for the next page, but never to the first
    // position, which is reserved for a part that is cheap on all rows.
    if (rows.isEmpty() && next > 2) {
      Collections.swap(and.parts(), next - 1, next - 2);
    }
    return rows;
  }

  private static RowSet or(Or or, ColumnResolver page, RowSet among, SearchBudget budget) {
    RowSet rows = RowSet.none(page.rowCount());
    for (Node part : or.parts()) {
      rows.or(evaluate(part, page, among, budget));
    }
    return rows;
  }

  private static RowSet leaf(Leaf leaf, ColumnResolver page, RowSet among, SearchBudget budget) {
    RowSet rows = RowSet.none(page.rowCount());
    for (Values values : resolve(leaf, page, among)) {
      RowSet wanted = values.rows().valuesOf(among, values.count());
      RowSet matching = matching(values, leaf.test(), wanted, budget);
      if (!matching.isEmpty()) {
        rows.or(values.rows().of(matching, among));
      }
    }
    return rows;
  }

  private static List<Values> resolve(Leaf leaf, ColumnResolver page, RowSet among) {
    Field field = leaf.filter().field();
    if (leaf.test() instanceof ComparisonPredicates.Anything) {
      return page.resolveForPresence(field);
    }
    if (leaf.test().searchesNestedStrings()) {
      return page.resolveForTextSearch(field);
    }
    return leaf.filter()
        .equalValues()
        .map(constants -> page.resolveForEquality(field, constants, among))
        .orElseGet(() -> page.resolve(field));
  }

  private static RowSet matching(
      Values values, ValuePredicate test, RowSet wanted, SearchBudget budget) {
    budget.checkTime();
    test.begin(budget);
    return switch (values) {
      case Values.Text text -> texts(text.column(), test, wanted, budget);
      case Values.Binary binary -> binaries(binary, test, wanted, budget);
      case Values.Longs longs ->
          wanted.isSparse()
              ? wanted.where(i -> test.integer(longs.column().at(i)))
              : test.integers(longs.column());
      case Values.Doubles doubles -> wanted.where(i -> test.real(doubles.column().at(i)));
      case Values.Flags flags -> wanted.where(i -> test.bool(flags.column().at(i)));
      case Values.Empty empty -> constant(empty.count(), test.other());
    };
  }

  /*
   * An encoded array or map contains its strings verbatim, so it can be searched before it is
   * parsed.
   */
  private static RowSet binaries(
      Values.Binary values, ValuePredicate test, RowSet wanted, SearchBudget budget) {
    BytesColumn column = values.column();
    return switch (values.type()) {
      case BYTES ->
          isDense(wanted, column, column.entryCount())
              ? column.in(TextScan.entries(column, test::binary, budget), wanted)
              : TextScan.values(column, wanted, test::binary);
      case ARRAY -> {
        CompositeMatcher elements = new CompositeMatcher(test);
        yield withAny(test.required(), column, elements::array, wanted, budget);
      }
      case KVLIST -> {
        CompositeMatcher texts = new CompositeMatcher(test);
        yield test.searchesNestedStrings()
            ? withAny(test.required(), column, texts::map, wanted, budget)
            : constant(values.count(), test.other());
      }
      default -> constant(values.count(), test.other());
    };
  }

  private static RowSet withAny(
      List<ByteSearch> required,
      BytesColumn column,
      TextScan.BytesPredicate test,
      RowSet wanted,
      SearchBudget budget) {
    return isDense(wanted, column, column.entryCount())
        ? column.in(TextScan.entriesWithAny(required, column, test, budget), wanted)
        : TextScan.values(column, wanted, TextScan.withAny(required, test));
  }

  private static RowSet texts(
      BytesColumn column, ValuePredicate test, RowSet wanted, SearchBudget budget) {
    return isDense(wanted, column, test.entriesRead(column))
        ? column.in(test.texts(column, budget), wanted)
        : TextScan.values(column, wanted, test::text);
  }

  /** Whether a search through that many entries costs less than testing the wanted values. */
  private static boolean isDense(RowSet wanted, BytesColumn column, int entries) {
    int entriesPerTest =
        column.hasCompressedParts() ? COMPRESSED_ENTRIES_PER_SINGLE_TEST : ENTRIES_PER_SINGLE_TEST;
    return wanted.count() >= entries / entriesPerTest;
  }

  private static RowSet constant(int count, boolean all) {
    return all ? RowSet.all(count) : RowSet.none(count);
  }
}
