/**
 * Rules that people made in the product, of the texts that their documents have.
 *
 * <p>Starting points: {@link io.heliograph.alerting.document.RuleDraft} is a rule as written,
 * {@link io.heliograph.alerting.document.MadeRule} the result of reading it. Both are immutable.
 */
@NullMarked
package io.heliograph.alerting.document;

import org.jspecify.annotations.NullMarked;
