/** Tests of the document store. */
@NullMarked
package io.heliograph.documentstore;

import org.jspecify.annotations.NullMarked;
