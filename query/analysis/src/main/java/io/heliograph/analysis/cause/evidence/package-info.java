/**
 * Finds and ranks the evidence for a root cause. All of it is a pure function of the samples; see
 * docs/root-cause.md for the method.
 *
 * <p>Starting points: {@link io.heliograph.analysis.cause.evidence.Clues} compares two samples, and
 * {@link io.heliograph.analysis.cause.evidence.Ranking} turns its clues into suspects. Each {@code
 * …Clues} class finds one kind, and measures it with {@code TimingShift} or {@code ShareShift}.
 */
@NullMarked
package io.heliograph.analysis.cause.evidence;

import org.jspecify.annotations.NullMarked;
