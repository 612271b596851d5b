// @ts-check
// Whether Enter runs the text of the command box, or begins another line.

/** The commands that ask for input in a terminal, as in the server's TypedCommandParser. */
const CLIENT = String.raw`^\s*(?:\w+=\S* )*(?:etcdctl|labctl ctl)(?: -\S+(?: [^-\s]\S*)?)*`;
const TRANSACTION = new RegExp(String.raw`${CLIENT} txn\b`);
const NEW_PASSWORD = new RegExp(String.raw`${CLIENT} user (?:add|passwd) [^\s:]+(?:\s|$)`);

/**
 * What the user has yet to type; empty if the text can run.
 * @param {string} text
 */
export function describeMissingInput(text) {
  const [first, ...others] = text.split("\n");
  const [, end] = /\s<<\s*['"]?(\w+)['"]?\s*$/.exec(first) ?? [];
  if (end) return others.includes(end) ? "" : `End the input with the line ${end}.`;
  if (/(?<!\\)(\\\\)*\\$/.test(text)) return "The command continues on this line.";
  if (/<|-password|--help/.test(first)) return "";
  if (TRANSACTION.test(first)) {
    const section = ["comparisons", "requests for success", "requests for failure"][
      others.filter((line) => line === "").length
    ];
    return section ? `Type the ${section}, and then an empty line.` : "";
  }
  const needed = first.includes("--interactive=false") ? 1 : 2;
  if (!NEW_PASSWORD.test(first) || others.length >= needed) return "";
  return others.length === 0 ? "Type the new password." : "Type the password again.";
}
