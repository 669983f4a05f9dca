package zabra.server.administration.control;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import zabra.admin.reports.GiveUp;
import zabra.admin.reports.ServerFacts;
import zabra.admin.verdict.Findings;
import zabra.peer.Peer;
import zabra.protocol.Printable;
import zabra.server.run.Loggers;
import zabra.server.telemetry.events.ServerEvents;

/** Ends this server's wait for absent voters, if an administrator asks. Thread-safe. */
record AbsentVoters(Peer peer, ServerEvents events) {

    private static final Logger LOG = Loggers.of(AbsentVoters.class);

    /** A server that does not wait must refuse, or the request could end a later wait. */
    GiveUp check(List<Long> sids) {
        Optional<ServerFacts.Abstains> own = events.abstains();
        for (long sid : sids) {
            if (own.filter(known -> known.waitsFor().contains(sid)).isEmpty()) {
                return new GiveUp(false, "it does not wait for server " + sid);
            }
            // The command may be cut off from a voter that this server reaches.
            if (events.hears(sid)) {
                return new GiveUp(false, "server " + sid + " runs, and answers it");
            }
        }
        return own.filter(known -> !known.canGiveUp())
                .map(known -> new GiveUp(false, known.reason()))
                .orElse(new GiveUp(true, "it can stop waiting"));
    }

    GiveUp giveUp(List<Long> sids, Caller caller) {
        GiveUp checked = check(sids);
        if (!checked.succeeded()) {
            return checked;
        }
        LOG.warn(
                "The administrator at {} has given up {}. This server stops waiting, and"
                        + " acknowledged writes may be lost",
                Printable.line(caller.address()),
                Findings.named("server", sids, "and"));
        peer.replica().member().giveUp(Set.copyOf(sids));
        return new GiveUp(true, "it has stopped waiting");
    }
}
