package io.heliograph.base.profile.wire;

import java.util.Locale;

/**
 * The limits for one request.
 *
 * <p>The size of a request does not bound its cost, because its parts refer to each other. For
 * example, 1,000 stacks that each name a location with 1,000 inlined functions 1,000 times take 1
 * MB, and have a billion frames.
 */
public enum Limit {
  UNPACKED_BYTES("bytes after decompression", 64 << 20, 1),
  /** Entries of tables and lists, whether or not a sample uses them. */
  ENTRIES("entries", 1 << 20, 48),
  /** Numbers and fields that are read or skipped. */
  VALUES("values", 1 << 23, 2),
  /** After a sample with several types or times has become one for each. */
  SAMPLES("samples", 1 << 19, 64),
  /** With each repetition, because a page stores them for each sample. */
  SAMPLE_ATTRIBUTE_BYTES("bytes of attributes in all samples", 64 << 20, 0),
  PROFILES("profiles", 1 << 14, 128),
  /** Frames of all stacks, with each repetition. */
  FRAMES("frames", 1 << 23, 0),
  /** Stacks and their prefixes. */
  CALL_PATHS("distinct call paths", 1 << 19, 64),
  /** Each name is a string, and is copied twice into the encoded request. */
  TEXT_BYTES("bytes of names", 32 << 20, 2),
  /** Low, because a parsed attribute can take 30 times its bytes. */
  ATTRIBUTE_BYTES("bytes of attributes", 4 << 20, 15);

  private final String noun;
  private final int max;
  private final int heapBytes;

  /**
   * @param heapBytes an estimate of the memory that each unit takes until the translation ends
   */
  Limit(String noun, int max, int heapBytes) {
    this.heapBytes = heapBytes;
    this.noun = noun;
    this.max = max;
  }

  public int max() {
    return max;
  }

  int heapBytes() {
    return heapBytes;
  }

  ProfileException exceeded() {
    return ProfileException.tooLarge(
        String.format(Locale.ROOT, "the request has more than %,d %s", max, noun));
  }
}
