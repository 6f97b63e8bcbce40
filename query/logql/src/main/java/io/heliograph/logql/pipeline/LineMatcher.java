package io.heliograph.logql.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.logql.literal.IpRange;
import io.heliograph.logql.literal.LinePattern;
import io.heliograph.logql.literal.TextPredicate;
import io.heliograph.logql.literal.TextRegex;
import io.heliograph.logql.page.LabelColumn;
import io.heliograph.logql.page.LinePage;
import io.heliograph.logql.page.LineTest;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.regex.ByteSearch;
import io.heliograph.regex.Requirement;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.PageFilter;
import io.heliograph.storage.filter.ValuePredicate;
import io.heliograph.storage.page.RowSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A compiled line filter, which tests single lines or whole columns. Confined to one thread. */
final class LineMatcher {

  static final String EVENT = "event_name";

  private final Stage.LineFilter filter;
  private final SearchBudget budget;
  private final TextPredicate[] alternatives;

  /** The alternatives for pages; compiled on first use. */
  private @Nullable List<LineTest> pageTests;

  LineMatcher(Stage.LineFilter filter, SearchBudget budget) {
    this.filter = filter;
    this.budget = budget;
    this.alternatives =
        filter.operands().stream()
            .map(operand -> test(filter.match(), operand, budget))
            .toArray(TextPredicate[]::new);
  }

  private static TextPredicate test(
      Stage.LineMatch match, Stage.Operand operand, SearchBudget budget) {
    if (operand.isAddress()) {
      return IpRange.parse(operand.text());
    }
    return switch (match) {
      case CONTAINS, NOT_CONTAINS -> containment(operand.text());
      case REGEX, NOT_REGEX -> TextRegex.anywhere(operand.text()).test(budget);
      case PATTERN, NOT_PATTERN -> LinePattern.withoutLabels(operand.text());
    };
  }

  /** Returns a substring test. Every line contains the empty string. */
  private static TextPredicate containment(String text) {
    if (text.isEmpty()) {
      return (line, from, to) -> true;
    }
    ByteSearch search = ByteSearch.of(text, false);
    return (line, from, to) -> search.find(line, from, to) >= 0;
  }

  /** Whether the line passes. An event without a body has its name as its pattern. */
  boolean matches(CurrentLine line) {
    boolean isEvent = filter.match().isPattern() && line.from() == line.to();
    boolean isFound = isFound(line.text(), line.from(), line.to());
    return (isFound || (isEvent && isFound(line.label(EVENT)))) != filter.match().isNegative();
  }

  private boolean isFound(String eventName) {
    byte[] name = eventName.getBytes(UTF_8);
    return isFound(name, 0, name.length);
  }

  private boolean isFound(byte[] text, int from, int to) {
    for (TextPredicate test : alternatives) {
      if (test.matches(text, from, to)) {
        return true;
      }
    }
    return false;
  }

  /** The rows of {@code among} whose lines pass. */
  RowSet rows(LinePage page, RowSet among) {
    RowSet found = RowSet.none(among.size());
    // A single string that must be present has already selected the page.
    boolean asksIndex = filter.match().isNegative() || alternatives.length > 1;
    for (LineTest test : pageTests()) {
      if (!asksIndex || mayPass(page, test)) {
        found.or(page.matchingLines(among, test));
      }
    }
    if (filter.match().isPattern()) {
      LabelColumn names = page.metadataLabel(EVENT);
      RowSet codes = RowSet.all(names.codeCount()).where(code -> isFound(names.text(code)));
      found.or(names.codes().rowsWith(codes, among).where(row -> page.lineSizeBytes(row) == 0));
    }
    if (filter.match().isNegative()) {
      found.flip();
      found.and(among);
    }
    return found;
  }

  /** A superset of {@link #rows} that may cost less, for a search for one string. */
  RowSet candidateRows(LinePage page, RowSet among) {
    LineTest test = pageTests().getFirst();
    return mayPass(page, test) ? page.candidateLines(among, test) : RowSet.none(among.size());
  }

  private static boolean mayPass(LinePage page, LineTest test) {
    return !(test.requirement() instanceof Requirement.Text text)
        || text.text().isEmpty()
        || page.mayContain(text);
  }

  private List<LineTest> pageTests() {
    if (pageTests == null) {
      pageTests = IntStream.range(0, alternatives.length).mapToObj(this::pageTest).toList();
    }
    return pageTests;
  }

  private LineTest pageTest(int alternative) {
    ValuePredicate column = columnTest(alternative);
    column.begin(budget);
    return new LineTest(
        alternatives[alternative],
        lines -> column.texts(lines, budget),
        requirement(filter.operands().get(alternative)));
  }

  private Requirement requirement(Stage.Operand operand) {
    if (operand.isAddress()) {
      return Requirement.NOTHING;
    }
    return switch (filter.match()) {
      case CONTAINS, NOT_CONTAINS -> new Requirement.Text(operand.text(), false);
      case REGEX, NOT_REGEX -> TextRegex.anywhere(operand.text()).requirement();
      case PATTERN, NOT_PATTERN -> Requirement.NOTHING;
    };
  }

  /** The storage engine searches a column in one pass; other tests run on each entry. */
  private ValuePredicate columnTest(int alternative) {
    return LineFilterTranslation.of(filter.match(), filter.operands().get(alternative))
        .map(PageFilter::valuePredicate)
        .orElseGet(() -> eachEntry(alternatives[alternative]));
  }

  private static ValuePredicate eachEntry(TextPredicate test) {
    return new ValuePredicate() {
      @Override
      public boolean text(byte[] data, int offset, int length) {
        return test.matches(data, offset, offset + length);
      }
    };
  }
}
