/**
 * Who did what, as log records of the tenant {@code _audit}. They are written on the virtual thread
 * {@code audit-log}.
 */
@NullMarked
package io.heliograph.access.audit;

import org.jspecify.annotations.NullMarked;
