package io.heliograph.logql.page;

import io.heliograph.logql.literal.TextPredicate;
import io.heliograph.regex.Requirement;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.RowSet;
import java.util.function.Function;

/**
 * One condition on the text of lines, in the forms from which a page chooses the cheapest.
 *
 * @param line tests one line
 * @param column returns the entries that pass of a column of lines
 * @param requirement texts that every line that passes contains
 */
public record LineTest(
    TextPredicate line, Function<BytesColumn, RowSet> column, Requirement requirement) {}
