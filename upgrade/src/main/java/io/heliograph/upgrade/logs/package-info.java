/**
 * The rules by which earlier releases read the text of log records. A replayed deletion or thinning
 * decision needs them, and so does a search of the pages that these releases indexed. Start at
 * {@link io.heliograph.upgrade.logs.FormerLogRules}.
 *
 * <p>Replays are rare, so the code tests records one by one. It runs on the threads of deletions,
 * of thinning and of queries, and has no shared state.
 */
@NullMarked
package io.heliograph.upgrade.logs;

import org.jspecify.annotations.NullMarked;
