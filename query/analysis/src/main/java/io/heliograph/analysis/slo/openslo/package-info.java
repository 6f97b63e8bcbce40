/**
 * Converts OpenSLO files (v1alpha, v1 and v2alpha) to SLOs. The versions' field names are accepted
 * in any of them, because files often mix them.
 *
 * <p>Starting point: {@link io.heliograph.analysis.slo.openslo.OpenSloImport}. An import is
 * confined to one thread.
 */
@NullMarked
package io.heliograph.analysis.slo.openslo;

import org.jspecify.annotations.NullMarked;
