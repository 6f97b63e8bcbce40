/**
 * Answers that come a part at a time: the best rows of a search, and the cursor from which the next
 * part continues.
 *
 * <p>Starting points: {@link io.heliograph.storage.paging.BestRows} and {@link
 * io.heliograph.storage.paging.Cursor}. Confined to the thread that searches.
 */
@NullMarked
package io.heliograph.storage.paging;

import org.jspecify.annotations.NullMarked;
