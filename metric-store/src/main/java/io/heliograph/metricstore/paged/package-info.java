/**
 * Tables in small compressed pages, from which a block's index is built, and the cache of their
 * decoded pages.
 *
 * <p>Entry points: {@link io.heliograph.metricstore.paged.PagedTable} and {@link
 * io.heliograph.metricstore.paged.TableWriter}. Tables and the cache are thread-safe; writers are
 * confined to one thread.
 */
@NullMarked
package io.heliograph.metricstore.paged;

import org.jspecify.annotations.NullMarked;
