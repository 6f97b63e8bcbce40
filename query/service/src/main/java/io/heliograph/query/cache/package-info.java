/**
 * The result cache: reuses the steps of an earlier result whose data has not changed, and evaluates
 * only the others.
 *
 * <p>Start at {@link io.heliograph.query.cache.ResultCache}, which is the same for all languages.
 * Each {@code Cached*} class wraps one entry point of the API and describes its queries as a {@link
 * io.heliograph.query.cache.SteppedQuery}. Everything runs on the thread of the call.
 */
@NullMarked
package io.heliograph.query.cache;

import org.jspecify.annotations.NullMarked;
