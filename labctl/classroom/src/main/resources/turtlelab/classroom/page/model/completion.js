// @ts-check
// What Tab does to a line.

/**
 * The line with its last word extended as far as all candidates agree.
 * @param {string} line
 * @param {string[]} candidates
 */
export function completeLine(line, candidates) {
  const [first] = candidates;
  if (first === undefined) return line;
  let length = first.length;
  while (!candidates.every((it) => it.startsWith(first.slice(0, length)))) length--;
  const start = line.slice(0, line.lastIndexOf(" ") + 1);
  return `${start}${first.slice(0, length)}${candidates.length === 1 ? " " : ""}`;
}
