/**
 * Checks rule files, and runs their unit tests. Test files list input series and expected results,
 * in the format of Prometheus's {@code promtool}.
 *
 * <p>Starting points: {@link io.heliograph.alerting.unittest.RuleTests} and {@link
 * io.heliograph.alerting.unittest.RuleCheck}. Everything is confined to one thread.
 */
@NullMarked
package io.heliograph.alerting.unittest;

import org.jspecify.annotations.NullMarked;
