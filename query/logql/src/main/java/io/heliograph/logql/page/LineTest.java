package io.heliograph.logql.page;

import io.heliograph.logql.literal.TextPredicate;
import io.heliograph.regex.Requirement;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.RowSet;
import java.util.function.Function;

/**
 * A line filter in several forms, from which a page chooses the cheapest.
 *
 * @param line tests one line
 * @param column returns the passing entries of a column of lines
 * @param requirement substrings that every passing line contains
 */
public record LineTest(
    TextPredicate line, Function<BytesColumn, RowSet> column, Requirement requirement) {}
