// @ts-check
// The events of turtlelab.classroom.event.LabEvent as JSON; see its Javadoc.

/**
 * @typedef {{type: "lab", engine: string, driver: string, nodes: string[],
 *   warning?: string}} Lab
 * @typedef {"healthy" | "unhealthy" | "paused" | "stopped" | "unknown"} Condition
 * @typedef {{type: "node", name: string, condition: Condition, reason?: string}} Health
 * @typedef {"follower" | "asking" | "candidate" | "leader" | "learner"} RaftRole
 * @typedef {{type: "role", name: string, role: RaftRole, term: number, leader?: string,
 *   vote?: string}} Role
 * @typedef {{type: "patience", name: string, left: number, length: number}} Patience
 * @typedef {{index: number, term: number, kind: string, key?: string, value?: string}} Entry
 * @typedef {{type: "log", name: string, last?: number, commit: number, applied: number,
 *   entries?: Entry[]}} Log
 * @typedef {{type: "message", number: number, from: string, to: string, kind: string,
 *   term: number, index: number, entries: number, sent: number, arrives?: number,
 *   fate: "passed" | "held" | "lost", fields?: Record<string, number>}} Message
 * @typedef {{type: "rejection", from: string, to: string, kind: string, term: number,
 *   prevLogIndex: number, reason: string}} Rejection
 * @typedef {{type: "call", name: string, number: number, request: string, response?: string,
 *   failed: boolean, began?: number, ended?: number}} Call
 * @typedef {{type: "progress", name: string,
 *   peers: {name: string, nextIndex: number, matchIndex: number}[]}} Progress
 * @typedef {{type: "metrics", name: string, fsyncMillis?: number, leaderChanges: number,
 *   dbBytes: number}} Metrics
 * @typedef {{type: "figures", name: string, dbBytes?: number, dbInUseBytes?: number, quotaBytes?: number,
 *   alarm?: string, tls?: boolean, certificateExpires?: number}} Figures
 * @typedef {{type: "cluster", name: string, id: string}} Cluster
 * @typedef {{type: "flow", from: string, to: string, kinds?: Record<string, number>,
 *   bytes: number}} Flow
 * @typedef {{id: string, name: string, learner: boolean, started: boolean}} Member
 * @typedef {{type: "members", members?: Member[], cluster?: string}} Members
 * @typedef {{from: string, to: string}} Link
 * @typedef {{id: number, kind: string, words: string, nodes?: string[], links?: Link[],
 *   ends?: number}} Fault
 * @typedef {{type: "faults", faults?: Fault[]}} Faults
 * @typedef {{type: "key", revision: number, key: string, value?: string, leased: boolean}} Key
 * @typedef {{type: "unlisted", keys: number}} Unlisted
 * @typedef {{type: "keys-reset"}} KeysReset
 * @typedef {{type: "clock", rate: number, changeable: boolean, remark?: string}} Clock
 * @typedef {{type: "caption", text: string}} Caption
 * @typedef {{type: "moment", topic: string, node?: string, text: string}} Moment
 * @typedef {{ask: string, answers: string[], chosen?: number, right?: number,
 *   because?: string}} Prediction
 * @typedef {{type: "lesson", name?: string, title: string, goal: string, step: number,
 *   steps: number, text?: string, prediction?: Prediction, unmet?: string, hints?: string[],
 *   why?: string, notice?: string, html?: Record<string, string>, controls?: StepControls}} Lesson
 * @typedef {{began: number, commands: string[], question?: string, choices: string[],
 *   usesIncident: boolean, guide?: StepGuide}} StepControls
 * @typedef {{tools: string[], warnings: Record<string, string>, wasChecked: boolean,
 *   deadEnd: boolean, result?: string, settingUp?: boolean, undo?: string, setup?: string,
 *   moves?: MoveGuide}} StepGuide
 * @typedef {{number: number, message: number, text: string}} Move
 * @typedef {{from: string[], to: string[], kinds: string[], drop: boolean}} MessagePattern
 * @typedef {{made: Move[], departure?: Move, next: MessagePattern[]}} MoveGuide
 * @typedef {{id: string, left: number, granted: number, keys: string[]}} Lease
 * @typedef {{type: "leases", leases: Lease[], locks: {name: string, queue: string[]}[]}} Leases
 * @typedef {{type: "order", acknowledged: number, millis: number}} Order
 * @typedef {{name: string, title: string, track: string, minutes: number, pack?: string}} CourseItem
 * @typedef {{type: "course", lessons: CourseItem[], incidents: CourseItem[],
 *   finished: string[], tracks?: {title: string, lessons: string[]}[]}} Course
 * @typedef {{name: string, state: "open" | "repaired" | "given-up", headline: string, text: string,
 *   began: number, ended?: number, par: string, points: number, costs: string[], hints: string[],
 *   debrief: string[]}} Incident
 * @typedef {{type: "pager", incident?: Incident}} Pager
 *
 * @typedef {(Lab | Health | Role | Patience | Log | Message | Flow | Members | Faults | Key
 *   | Unlisted | Clock | Caption | Moment | Lesson | Progress | Metrics | Cluster | Course
 *   | Pager | Rejection | Call | Leases | Order | Figures | KeysReset) & {at: number}} Seen
 */

export {};
