/**
 * Facets: the most frequent field values among matching records.
 *
 * <p>Entry point: {@link io.heliograph.logindex.facet.FacetCounts}. Each worker of a query has its
 * own counts, which are merged at the end.
 */
@NullMarked
package io.heliograph.logindex.facet;

import org.jspecify.annotations.NullMarked;
