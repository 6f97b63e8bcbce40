/**
 * The audit log, stored as log records of the tenant {@code _audit}. The virtual thread {@code
 * audit-log} writes them.
 */
@NullMarked
package io.heliograph.access.audit;

import org.jspecify.annotations.NullMarked;
