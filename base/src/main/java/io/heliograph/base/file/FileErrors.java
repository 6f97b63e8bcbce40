package io.heliograph.base.file;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;

/**
 * Describes failed file operations in the words of the operating system. Java omits the most common
 * reasons: the message of an {@link AccessDeniedException} is only the path.
 */
public final class FileErrors {

  private FileErrors() {}

  /** The file, if it is known, and the reason: {@code /data/a: read-only file system}. */
  public static String describe(Throwable failure) {
    return describe("", failure);
  }

  /** Appends the reason to a message, and the file if the message names only its directory. */
  public static String describe(String message, Throwable failure) {
    Throwable root = Throwables.getRootCause(failure);
    String reason = reason(root);
    if (Ascii.toLowerCase(message).contains(Ascii.toLowerCase(reason))) {
      return message;
    }
    String file = root instanceof FileSystemException e ? Objects.toString(e.getFile(), "") : "";
    return (message.isEmpty() ? "" : message + ": ")
        + (message.contains(file) ? "" : file + ": ")
        + reason;
  }

  /** The reason alone, for a message that already names the file or must not name it. */
  public static String reason(Throwable failure) {
    Throwable root = Throwables.getRootCause(failure);
    String text =
        switch (root) {
          case AccessDeniedException e -> "permission denied" + ownership(e);
          case NoSuchFileException _ -> "no such file or directory";
          case NotDirectoryException _ -> "not a directory";
          case FileAlreadyExistsException _ -> "file exists";
          case DirectoryNotEmptyException _ -> "directory not empty";
          case FileSystemException e -> e.getReason();
          default -> root.getMessage();
        };
    if (text == null) {
      return root.getClass().getSimpleName();
    }
    String reason =
        text.matches("(?s)[A-Z][a-z]+[ /-].*")
            ? Ascii.toLowerCase(text.charAt(0)) + text.substring(1)
            : text;
    return reason.equals("too many open files")
        ? reason + " (the limit is set by ulimit -n, or by LimitNOFILE in systemd)"
        : reason;
  }

  /**
   * Names the owner of whatever denies the access. That is a directory above the file if the file
   * itself is accessible, is missing, or cannot be looked up.
   */
  private static String ownership(AccessDeniedException denied) {
    if (denied.getFile() == null) {
      return "";
    }
    Path file = Path.of(denied.getFile()).toAbsolutePath();
    for (Path path = file; path != null; path = path.getParent()) {
      try {
        PosixFileAttributes found = Files.readAttributes(path, PosixFileAttributes.class);
        if (found.isDirectory()
            || !found.permissions().contains(PosixFilePermission.OWNER_WRITE)
            || !Files.isReadable(path)
            || !Files.isWritable(path)) {
          return " (%s belongs to %s:%s with mode %s, and this process runs as %s)"
              .formatted(
                  found.isDirectory() ? "the directory " + path : "the file",
                  found.owner().getName(),
                  found.group().getName(),
                  PosixFilePermissions.toString(found.permissions()),
                  user());
        }
      } catch (IOException | UnsupportedOperationException e) {
        // The parent may show why.
      }
    }
    return "";
  }

  /** A container's user often has no name. Java then reports "?", but Linux has the number. */
  private static String user() throws IOException {
    String name = System.getProperty("user.name", "?");
    return name.equals("?") ? Files.getOwner(Path.of("/proc/self")).getName() : name;
  }
}
