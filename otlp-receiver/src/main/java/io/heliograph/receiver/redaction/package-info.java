/**
 * Drops, masks and hashes attributes and parts of strings in the protobuf bytes of a request,
 * before the log.
 *
 * <p>Starting points: {@link io.heliograph.receiver.redaction.RuleRedaction}, made of {@link
 * io.heliograph.receiver.redaction.RedactionRule}s. The manual is {@code docs/redaction.md}.
 */
@NullMarked
package io.heliograph.receiver.redaction;

import org.jspecify.annotations.NullMarked;
