/** Per-tenant counts since startup, in bounded memory. */
@NullMarked
package io.heliograph.query.count;

import org.jspecify.annotations.NullMarked;
