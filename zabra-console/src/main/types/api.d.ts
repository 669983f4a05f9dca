// The JSON that zabra.server.console sends and accepts. Times are milliseconds since 1970, and rates are per second.

type Children = import("preact").ComponentChildren;
type Tone = "good" | "warn" | "bad" | "plain";
type Identity = { scheme: string; id: string };
type User = {
  admitted: boolean;
  administrator: boolean;
  unchecked: boolean;
  loggedIn: boolean;
  schemes: string[];
  identities: Identity[];
};
type Mode = "leader" | "follower" | "observer" | "standalone" | "read-only" | "looking" | "silent" | "unknown";
type Server = {
  id: number;
  cluster: string;
  version: string;
  mode: Mode;
  write: boolean;
  links: Record<string, string>;
};

type Sample = { time: number; connections: number; requests?: number; transactions?: number; writeMillis?: number };
type ServerSamples = { server: number; samples: Sample[] };
type MemberReport = { connections: number; requests: number; millis: number };
type Member = {
  id: number;
  address: string;
  mode: Mode;
  zone: string;
  version: string;
  zxid?: string;
  behind?: number;
  counters?: MemberReport;
  mayStop: "yes" | "no" | "unknown";
  stopFindings: string[];
  excused?: number[];
};
type Severity = "ok" | "unknown" | "warning" | "critical";
type Finding = { severity: Severity; id: string; about: string; text: string; remedy: string; accepted: boolean };
type TimelineEntry = { time: number; kind: string; text: string; server: number };

/** Each report of the whole ensemble says which members it lacks. */
type Merged = { complete: boolean; servers: ({ server: number; problem: string | null } & Partial<Rate>)[] };
type CapacityRow = {
  kind: string;
  subject?: string;
  share: number;
  warning: boolean;
  message: string;
  advice: string;
  replicated: boolean;
  server: number;
};
type CapacityReport = Merged & { capacity: CapacityRow[] };
type OverviewReport = {
  severity: Severity;
  title: string;
  summary: string;
  quorum: boolean;
  findings: Finding[];
  servers: Member[];
  totals?: { znodes: number; bytes: number; sessions: number; ephemerals: number; watches: number };
};

type AclEntry = Identity & { perms: number };
type Stat = {
  czxid: string;
  mzxid: string;
  pzxid: string;
  ctime: number;
  mtime: number;
  version: number;
  cversion: number;
  aversion: number;
  owner: string | null;
  bytes: number;
  children: number;
};
type TypedAclEntry = { identity: string; perms: number };
type ZnodeAcl = { path: string; stat: Stat; acl: AclEntry[] };
type Znode = ZnodeAcl & {
  data: string | null;
  descendants: number;
  /** The last transaction before the count of the descendants. */
  zxid: string;
};
type ChildRow = { name: string; children?: number; bytes?: number; ephemeral?: boolean };
type ExportPiece = { data: string; znodes: number; instant: boolean; ticket: string | null };
type ChildPage = { rows: ChildRow[]; matches: number; before: number; complete: boolean; unreadable: number };

type ClientInfo = { session: string; address: string; identities: string[]; server: number | null; limitedBy?: string };
type Rate = { requests: number; writes: number; bytes: number; error: number };
type LoadReport = Merged & {
  warning?: string;
  seconds: number;
  total: Rate;
  clients: (ClientInfo & Rate & { path: string; operation: string })[];
  identities: (Rate & { identity: string })[];
  paths: (Rate & { path: string })[];
  subtrees: (Rate & { path: string })[];
};
type SubtreeReport = Merged & {
  largest: { path: string; znodes: number; bytes: number }[];
  watched: { path: string; watches: number }[];
};
type EventReport = Merged & {
  slow: (ClientInfo & {
    time: number;
    operation: string;
    path: string;
    millis: number;
    stage: string;
    stageMillis: number;
  })[];
  ended: (ClientInfo & { time: number; reason: string; detail: string })[];
};
type ZnodeReport = Merged & {
  owner: ClientInfo | null;
  watcherCount: number;
  queueLength: number | null;
  queue: (ClientInfo & { name: string; role: string; since: number })[];
  watchers: (ClientInfo & { kind: string })[];
};
type SessionRow = ClientInfo & {
  connected: boolean;
  connectedSince?: number;
  timeoutMillis: number | null;
  ephemeralCount: number;
};
type SessionReport = Merged & SessionRow & { ephemerals: string[] };
type Amounts = Record<string, number | undefined>;
type Limit = {
  server: number;
  name: string;
  path: string | null;
  identity: string | null;
  address: string | null;
  perSession: boolean;
  mode: "enforce" | "report";
  max: Amounts;
  used: Amounts;
  exceeded: Amounts;
  sessions?: number;
  passedEarly?: number;
  warning?: string;
};
type LimitReport = Merged & { version: number; problems: string[]; limits: Limit[] };

type AccessRefusals = {
  rows: { client: string; action: string; path: string; rule: string; count: number; last: number }[];
  dropped: number;
};
type AccessReport = {
  problems: string[];
  warnings: string[];
  watchedSince: number;
  enforced: string;
  rehearsed: string;
  revertsInMillis: number;
  reverted: number;
  gaps: { server: number; from: number; to: number; reason: string }[];
  uses: { client: string; path: string; permissions: string; last: number }[];
  refused: AccessRefusals;
  wouldRefuse: AccessRefusals;
};

/** A part of the data from `offset` on, which is unpacked if it is `gzip`, and the first of the ACL's `entries`. */
type PastValue = {
  data: string | null;
  gzip: boolean;
  offset: number;
  /** Whether the data goes on after this part. */
  more: boolean;
  bytes: number;
  acl: AclEntry[];
  entries: number;
};
type PastChange = {
  zxid: string;
  time: number;
  kind: "create" | "set" | "acl" | "delete";
  ephemeral: boolean;
  before: PastValue | null;
  after: PastValue | null;
  /** The command that takes the change back. */
  command: string | null;
  /** Only for administrators. */
  who?: string;
};
/** The last piece has no `ticket`, and says when the server's files `begin`. The others say which time they have `reached`. */
type HistoryPiece = {
  changes: PastChange[];
  server: number;
  ticket: string | null;
  reached: number | null;
  begin: number | null;
  /** When the access rules changed, if that ends the history. */
  rulesChanged: number | null;
  /** When the log ends before a gap that is newer than the changes. */
  gap: number | null;
};

/** Each call with its request and its reply. */
type Calls = {
  state: [object, { user: User; server: Server | null }];
  login: [{ scheme: string; user: string; password: string }, { token: string }];
  logout: [object, object];
  overview: [object, OverviewReport];
  outlook: [object, CapacityReport & { timeline: TimelineEntry[]; charts: ServerSamples[] }];
  capacity: [{ of: "" }, CapacityReport];
  children: [{ path: string; filter: string; after: string; deep: boolean; around?: string }, ChildPage];
  export: [{ path: string }, ExportPiece];
  "export-next": [{ ticket: string }, ExportPiece];
  "export-end": [{ ticket: string }, object];
  history: [{ path: string; search: string; ticket?: string }, HistoryPiece];
  "history-end": [{ search: string }, object];
  acl: [{ path: string }, ZnodeAcl];
  get: [{ path: string }, Znode];
  create: [{ path: string; data: string | null; sequential: boolean; acl: AclEntry[] }, { path: string }];
  set: [{ path: string; data: string | null; mzxid: string }, object];
  delete: [{ path: string; mzxid?: string }, object];
  "delete-subtree": [
    { path: string; mzxid: string; counted: string; continued?: true },
    { deleted: number; done: boolean },
  ];
  "set-acl": [
    { path: string; acl: (AclEntry | TypedAclEntry)[]; czxid: string; aversion: number; confirmed: boolean },
    object,
  ];
  download: [{ path: string; mzxid: string; offset: number }, { data: string }];
  "session-list": [
    { after: string; limited: boolean; text: string },
    Merged & { sessions: SessionRow[]; next: string | null },
  ];
  load: [{ of: string; session?: string; identity?: string; path?: string }, LoadReport];
  subtrees: [{ of: "" }, SubtreeReport];
  events: [{ of: "" }, EventReport];
  znode: [{ of: string }, ZnodeReport];
  sessions: [{ of: string }, SessionReport];
  limits: [{ of: "" }, LimitReport];
  access: [object, AccessReport];
  disconnect: [{ session: string }, object];
  expire: [{ session: string }, object];
  "set-limit": [{ name: string; fields: Record<string, string>; version: number }, object];
  "remove-limit": [{ name: string; version: number }, object];
};

/** What every view gets. */
type ViewProps = { server: Server; user: User; query: Record<string, string | undefined> };
