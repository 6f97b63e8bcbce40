import { useMutation } from "@tanstack/react-query";
import { Download } from "lucide-react";
import { download } from "../app/download";
import { formatIso } from "../time/format";
import type { UnixNanos } from "../time/units";
import { Button } from "./Button";

const TYPES = { csv: "text/csv", jsonl: "application/jsonl" } as const;

interface ExportButtonProps {
  /** The file is named after the subject and the end of the time range. */
  readonly subject: string;
  readonly end: UnixNanos;
  readonly format: keyof typeof TYPES;
  readonly title: string;
  readonly content: () => Promise<string>;
  readonly children: React.ReactNode;
}

/** Downloads a file, and reports a failure beside the button. */
export function ExportButton({
  subject,
  end,
  format,
  title,
  content,
  children,
}: ExportButtonProps) {
  const name = `${subject}-${formatIso(end).slice(0, 19).replaceAll(":", "")}.${format}`;
  const saving = useMutation({
    mutationFn: async () => download(name, TYPES[format], await content()),
  });
  return (
    <>
      {saving.error && (
        <span className="errorText" role="alert">
          Export failed: {saving.error.message}
        </span>
      )}
      <Button
        variant="ghost"
        onClick={() => saving.isPending || saving.mutate()}
        aria-busy={saving.isPending}
        title={title}
      >
        <Download size={13} aria-hidden="true" />
        {saving.isPending ? "Exporting" : children}
      </Button>
    </>
  );
}
