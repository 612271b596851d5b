// @ts-check
// The display state of each turtle. One that does not respond shows no stale role.

/** @import { Condition, Fault, Role } from "./events.js" */
/** @import { State } from "./state.js" */

/**
 * @typedef {object} Turtle
 * @property {string} name
 * @property {Condition} condition
 * @property {boolean} heard whether it answers
 * @property {Role} [role] only if it answers
 * @property {boolean} foreign whether it reports another cluster ID than most nodes
 * @property {boolean} outside whether the cluster has no such member
 * @property {boolean} learner
 * @property {string} word its role, or why that is not known
 * @property {string} vote
 * @property {string} tally a candidate's votes, where single messages are seen
 * @property {string} reason why it is not healthy
 * @property {Fault[]} faults of its disk, clock or process
 */

/**
 * The nodes of the lab, then the members that have no node.
 * @param {State} state
 */
export function turtles(state) {
  const names = new Set([...(state.lab?.nodes ?? []), ...state.members.map(({ name }) => name)]);
  return [...names].map((name) => turtle(state, name));
}

/**
 * @param {State} state
 * @param {string} name
 * @returns {Turtle}
 */
function turtle(state, name) {
  const { condition = "unknown", reason = "" } = state.health.get(name) ?? {};
  const member = state.members.find((each) => each.name === name);
  const heard = condition === "healthy" || condition === "unhealthy";
  const role = heard ? state.roles.get(name) : undefined;
  const silent = member?.started === false ? "never started" : SILENT[condition];
  const cluster = state.clusters.get(name);
  const foreign = Boolean(heard && cluster && state.cluster && cluster !== state.cluster);
  const outside = state.members.length > 0 && !member;
  const problem = outside ? "not a member" : reason;
  return {
    name,
    foreign,
    outside,
    condition,
    heard,
    role,
    learner: role ? role.role === "learner" : member?.learner === true,
    word: role ? roleLabel(role) : silent,
    vote: role?.vote ? `voted for ${role.vote === name ? "itself" : role.vote}` : "",
    tally: role?.role === "candidate" && state.clock.rate < 1 ? tally(state, role) : "",
    reason: foreign ? "another cluster" : problem,
    faults: state.faults.filter((fault) => !fault.links?.length && fault.nodes?.includes(name)),
  };
}

/**
 * @param {State} state
 * @param {Role} candidate
 */
function tally({ sent, members }, { name, term }) {
  const grants = sent.filter((it) => it.type === "message").filter((it) =>
    it.kind === "vote-granted" && it.fate === "passed" && it.to === name && it.term === term);
  const votes = 1 + new Set(grants.map(({ from }) => from)).size;
  const voters = Math.max(votes, members.filter(({ learner }) => !learner).length);
  return `${"●".repeat(votes)}${"○".repeat(voters - votes)} ${votes} of ${voters} votes`;
}

const SILENT = {
  healthy: "role unknown",
  unhealthy: "role unknown",
  paused: "paused",
  stopped: "stopped",
  unknown: "no response",
};

/** @param {Role} role */
function roleLabel({ role, leader }) {
  if (role === "asking") return "pre-candidate";
  return role === "follower" && !leader ? "no leader" : role;
}

/**
 * The turtle's accessible label.
 * @param {Turtle} turtle
 */
export function describe({ name, word, role, vote, tally, condition, heard, reason, faults }) {
  const follows = role?.leader && role.leader !== name ? `follows ${role.leader}` : "";
  const parts = [name, word, role && `term ${role.term}`, follows, vote, tally, heard && condition];
  const more = [!reason.includes(word) && reason, ...faults.map((fault) => fault.words)];
  return [...parts, ...more].filter(Boolean).join(", ");
}
