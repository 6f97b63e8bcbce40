/**
 * The commands that evaluate accuracy on labelled data. They use the options, servers and result
 * files of the benchmarks. No module depends on them.
 *
 * <p>Start with {@link io.heliograph.evaluation.Evaluation}. Confined to the main thread.
 */
@NullMarked
package io.heliograph.evaluation;

import org.jspecify.annotations.NullMarked;
