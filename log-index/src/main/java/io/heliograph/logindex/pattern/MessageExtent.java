package io.heliograph.logindex.pattern;

/** The part of a message that determines its pattern. */
enum MessageExtent {
  /** The whole message, up to the length limit; only the first line if a stack trace follows it. */
  WHOLE,
  /** Only the first line, because details below it vary more than the message. */
  FIRST_LINES
}
