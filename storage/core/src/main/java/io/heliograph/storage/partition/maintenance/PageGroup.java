package io.heliograph.storage.partition.maintenance;

import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import java.util.List;
import java.util.function.Function;

/**
 * Rows that are merged into pages of their own. The groups that list a page must divide all its
 * rows among them.
 *
 * @param pages in log order
 * @param rows returns the group's rows in one of the pages, at least one
 */
public record PageGroup(List<PageAddress> pages, Function<PageReader, RowSet> rows) {}
