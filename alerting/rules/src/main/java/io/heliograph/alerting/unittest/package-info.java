/**
 * Checks rule files, and runs their unit tests: files that say what rules give for some series, as
 * for Prometheus's {@code promtool}.
 *
 * <p>Starting points: {@link io.heliograph.alerting.unittest.RuleTests} and {@link
 * io.heliograph.alerting.unittest.RuleCheck}. Everything is confined to one thread.
 */
@NullMarked
package io.heliograph.alerting.unittest;

import org.jspecify.annotations.NullMarked;
