/**
 * Analyses on top of the query service's reads: correlation, changes, root causes, explanations,
 * errors, dependencies, hosts and SLOs.
 *
 * <p>Start at {@link io.heliograph.analysis.Analyses}, which lists the features. Each implements
 * one service of {@code proto/heliograph/v1}, and runs on the thread of its call.
 */
@NullMarked
package io.heliograph.analysis;

import org.jspecify.annotations.NullMarked;
