package zabra.admin.operations;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import zabra.admin.operations.Operation.Trait;
import zabra.admin.reports.AccessReports;
import zabra.admin.reports.Diagnostics;
import zabra.admin.reports.GiveUp;
import zabra.admin.reports.LeaderMove;
import zabra.admin.reports.LoadQuery;
import zabra.admin.reports.NextFlags;
import zabra.admin.reports.Reload;
import zabra.admin.reports.Reports;
import zabra.admin.reports.Reports.None;
import zabra.admin.reports.ServerFacts;
import zabra.admin.reports.SessionQuery;
import zabra.peer.access.Refusals;

/** All administrative operations. Released paths and the fields of their replies must stay. */
public final class Operations {

    private static final List<Operation<?, ?>> ALL = new ArrayList<>();

    public static final Operation<None, ServerFacts> FACTS =
            declare(
                    "/facts",
                    Arguments.NONE,
                    ServerFacts.class,
                    Right.MONITOR,
                    Effect.LOOKS,
                    "the server's state and findings");

    public static final Operation<None, Reports.ServerId> MYID =
            declare(
                    "/myid",
                    Arguments.NONE,
                    Reports.ServerId.class,
                    Right.ANYBODY,
                    Effect.LOOKS,
                    "the server's id");

    public static final Operation<ServerFacts.Backup, None> NOTE_BACKUP =
            declare(
                    "/backup",
                    Arguments.BACKUP,
                    None.class,
                    Right.THIS_MACHINE,
                    new Effect.Notes(),
                    "a backup reports its success");

    public static final Operation<ServerFacts.Store, None> NOTE_STORE =
            declare(
                    "/store",
                    Arguments.STORE,
                    None.class,
                    Right.THIS_MACHINE,
                    new Effect.Notes(),
                    "a backup reports whether a restore would take its store");

    public static final Operation<Long, None> NOTE_REACH =
            declare(
                    "/reach",
                    Arguments.REACH,
                    None.class,
                    Right.THIS_MACHINE,
                    new Effect.Notes(),
                    "a backup reports how far back its store reaches");

    public static final Operation<None, Reports.Overview> OVERVIEW =
            declare(
                    "/overview",
                    Arguments.NONE,
                    Reports.Overview.class,
                    Right.CLIENT,
                    Effect.LOOKS,
                    "the console's charts, timeline and capacity warnings");

    public static final Operation<LoadQuery, Reports.Load> LOAD =
            declare(
                    "/load",
                    Arguments.LOAD,
                    Reports.Load.class,
                    Right.ADMINISTRATOR,
                    Effect.LOOKS,
                    "rates per second",
                    Trait.HEAVY);

    public static final Operation<None, Reports.Sizes> SUBTREES =
            declare(
                    "/subtrees",
                    Arguments.NONE,
                    Reports.Sizes.class,
                    Right.ADMINISTRATOR,
                    Effect.LOOKS,
                    "the largest and the most watched subtrees",
                    Trait.HEAVY,
                    Trait.SHOWS_SHARED_STATE);

    public static final Operation<None, Reports.Events> EVENTS =
            declare(
                    "/events",
                    Arguments.NONE,
                    Reports.Events.class,
                    Right.ADMINISTRATOR,
                    Effect.LOOKS,
                    "slow requests, ended sessions and the timeline");

    public static final Operation<None, Reports.Limits> LIMITS =
            declare(
                    "/limits",
                    Arguments.NONE,
                    Reports.Limits.class,
                    Right.ADMINISTRATOR,
                    Effect.LOOKS,
                    "the limits, and their use",
                    Trait.SHOWS_SHARED_STATE);

    public static final Operation<None, Reports.Capacity> CAPACITY =
            declare(
                    "/capacity",
                    Arguments.NONE,
                    Reports.Capacity.class,
                    Right.ADMINISTRATOR,
                    Effect.LOOKS,
                    "how near the server is to each of its limits",
                    Trait.HEAVY);

    public static final Operation<String, Reports.Znode> ZNODE =
            declare(
                    "/znode",
                    Arguments.ZNODE,
                    Reports.Znode.class,
                    Right.ADMINISTRATOR,
                    Effect.LOOKS,
                    "a znode's owner, watchers and queue",
                    Trait.HEAVY,
                    Trait.SHOWS_SHARED_STATE);

    public static final Operation<Arguments.Page, Reports.ChildPage> CHILDREN =
            declare(
                    "/children",
                    Arguments.PAGE,
                    Reports.ChildPage.class,
                    Right.ADMINISTRATOR,
                    Effect.LOOKS,
                    "a page of children, if the ACL allows reading them",
                    Trait.HEAVY,
                    Trait.MAY_FIND_NOTHING,
                    Trait.SHOWS_SHARED_STATE);

    public static final Operation<SessionQuery, Reports.SessionList> SESSION_LIST =
            declare(
                    "/session-list",
                    Arguments.SESSIONS,
                    Reports.SessionList.class,
                    Right.ADMINISTRATOR,
                    Effect.LOOKS,
                    "a page of sessions, sorted by id",
                    Trait.HEAVY,
                    Trait.SHOWS_SHARED_STATE);

    public static final Operation<Long, Reports.Session> SESSION =
            declare(
                    "/sessions",
                    Arguments.SESSION,
                    Reports.Session.class,
                    Right.ADMINISTRATOR,
                    Effect.LOOKS,
                    "one session",
                    Trait.HEAVY,
                    Trait.MAY_FIND_NOTHING,
                    Trait.SHOWS_SHARED_STATE);

    public static final Operation<Long, None> EXPIRE =
            declare(
                    "/sessions",
                    Arguments.SESSION,
                    None.class,
                    Right.ADMINISTRATOR,
                    new Effect.Changes("delete"),
                    "expires a session",
                    Trait.BY_DELETE,
                    Trait.MAY_FIND_NOTHING,
                    Trait.NEEDS_QUORUM);

    public static final Operation<Long, None> DISCONNECT =
            declare(
                    "/connections",
                    Arguments.SESSION,
                    None.class,
                    Right.ADMINISTRATOR,
                    new Effect.Changes("delete"),
                    "disconnects a session's client",
                    Trait.BY_DELETE,
                    Trait.MAY_FIND_NOTHING);

    public static final Operation<Long, LeaderMove> CHECK_LEADER =
            declare(
                    "/check-leader",
                    Arguments.SERVER,
                    LeaderMove.class,
                    Right.ADMINISTRATOR,
                    Effect.LOOKS,
                    "whether server N could lead now",
                    Trait.NEEDS_QUORUM);

    public static final Operation<Long, LeaderMove> MOVE_LEADER =
            declare(
                    "/move-leader",
                    Arguments.SERVER,
                    LeaderMove.class,
                    Right.ADMINISTRATOR,
                    new Effect.Changes("moveLeader"),
                    "makes server N the leader",
                    Trait.NEEDS_QUORUM);

    public static final Operation<List<Long>, GiveUp> CHECK_GIVE_UP =
            declare(
                    "/check-give-up",
                    Arguments.SERVERS,
                    GiveUp.class,
                    Right.ADMINISTRATOR,
                    Effect.LOOKS,
                    "whether the server could give up these absent voters");

    public static final Operation<List<Long>, GiveUp> GIVE_UP =
            declare(
                    "/give-up",
                    Arguments.SERVERS,
                    GiveUp.class,
                    Right.ADMINISTRATOR,
                    new Effect.Changes("giveUp"),
                    "the server stops waiting for these absent voters, which may lose writes");

    public static final Operation<None, None> APPLIES_RULES =
            declare(
                    "/access/applies-rules",
                    Arguments.NONE,
                    None.class,
                    Right.ANYBODY,
                    Effect.LOOKS,
                    "succeeds if the server applies access rules");

    public static final Operation<None, AccessReports.State> ACCESS_STATE =
            declare(
                    "/access/state",
                    Arguments.NONE,
                    AccessReports.State.class,
                    Right.RULES_ADMINISTRATOR,
                    Effect.LOOKS,
                    "the version of the rules, the trial, and the gaps of the record");

    public static final Operation<None, AccessReports.Members> ACCESS_MEMBERS =
            declare(
                    "/access/members",
                    Arguments.NONE,
                    AccessReports.Members.class,
                    Right.RULES_ADMINISTRATOR,
                    Effect.LOOKS,
                    "the same for all members");

    public static final Operation<None, AccessReports.Texts> ACCESS_RULES =
            declare(
                    "/access/rules",
                    Arguments.NONE,
                    AccessReports.Texts.class,
                    Right.RULES_ADMINISTRATOR,
                    Effect.LOOKS,
                    "the enforced and the rehearsed rules");

    public static final Operation<None, AccessReports.Uses> ACCESS_USES =
            declare(
                    "/access/uses",
                    Arguments.NONE,
                    AccessReports.Uses.class,
                    Right.RULES_ADMINISTRATOR,
                    Effect.LOOKS,
                    "who has used what");

    public static final Operation<None, Refusals.Report> ACCESS_REFUSED =
            declare(
                    "/access/refused",
                    Arguments.NONE,
                    Refusals.Report.class,
                    Right.RULES_ADMINISTRATOR,
                    Effect.LOOKS,
                    "what the rules have refused");

    public static final Operation<None, Refusals.Report> ACCESS_WOULD_REFUSE =
            declare(
                    "/access/would-refuse",
                    Arguments.NONE,
                    Refusals.Report.class,
                    Right.RULES_ADMINISTRATOR,
                    Effect.LOOKS,
                    "what the rehearsed rules would have refused");

    public static final Operation<String, AccessReports.Children> ACCESS_CHILDREN =
            declare(
                    "/access/children",
                    Arguments.ZNODE,
                    AccessReports.Children.class,
                    Right.RULES_ADMINISTRATOR,
                    Effect.LOOKS,
                    "children with the sizes of their subtrees");

    public static final Operation<None, Diagnostics.Settings> SETTINGS =
            declare(
                    "/settings",
                    Arguments.NONE,
                    Diagnostics.Settings.class,
                    Right.ADMINISTRATOR,
                    Effect.LOOKS,
                    "the present keys and the JVM flags, without secrets");

    public static final Operation<None, Diagnostics.Text> METRICS =
            declare(
                    "/metrics",
                    Arguments.NONE,
                    Diagnostics.Text.class,
                    Right.ADMINISTRATOR,
                    Effect.LOOKS,
                    "the metrics of `mntr`");

    public static final Operation<None, Diagnostics.FileList> FILES =
            declare(
                    "/files",
                    Arguments.NONE,
                    Diagnostics.FileList.class,
                    Right.ADMINISTRATOR,
                    Effect.LOOKS,
                    "the names, sizes and times of the data files");

    public static final Operation<None, Diagnostics.Text> THREADS =
            declare(
                    "/threads",
                    Arguments.NONE,
                    Diagnostics.Text.class,
                    Right.ADMINISTRATOR,
                    Effect.LOOKS,
                    "a thread dump");

    public static final Operation<None, Reload> CHECK_RELOAD =
            declare(
                    "/check-reload",
                    Arguments.NONE,
                    Reload.class,
                    Right.ADMINISTRATOR,
                    Effect.LOOKS,
                    "what a reload would do",
                    Trait.ASKS_MEMBERS);
    public static final Operation<String, Reload> RELOAD =
            declare(
                    "/reload",
                    Arguments.CONFIRMATION,
                    Reload.class,
                    Right.ADMINISTRATOR,
                    new Effect.Changes("reload"),
                    "applies the changed files",
                    Trait.ASKS_MEMBERS);
    public static final Operation<Long, Reload.Proof> PROVE_LINK =
            declare(
                    "/prove-link",
                    Arguments.SERVER,
                    Reload.Proof.class,
                    Right.RULES_ADMINISTRATOR,
                    Effect.LOOKS,
                    "opens a new connection to server N, before that server reloads",
                    Trait.CONNECTS);

    public static final Operation<NextFlags, None> NOTE_FLAGS =
            declare(
                    "/next-flags",
                    Arguments.FLAGS,
                    None.class,
                    Right.SERVER_USER,
                    new Effect.Notes(),
                    "`zabra check` reports the flags of the next start");

    private Operations() {}

    private static <A, R extends Record> Operation<A, R> declare(
            String path,
            Arguments<A> arguments,
            Class<R> reply,
            Right right,
            Effect effect,
            String meaning,
            Trait... traits) {
        Operation<A, R> operation =
                new Operation<>(path, arguments, reply, right, effect, meaning, Set.of(traits));
        ALL.add(operation);
        return operation;
    }

    public static List<Operation<?, ?>> all() {
        return Collections.unmodifiableList(ALL);
    }
}
