package zabra.simulator.machine;

import zabra.consensus.zab.ZabOptions;
import zabra.peer.PeerOptions;
import zabra.peer.ensemble.MemberOptions;
import zabra.peer.network.NetworkOptions;
import zabra.tree.TreeOptions;
import zabra.tree.prepare.PrepareOptions;

/**
 * All options that the peer and consensus of a simulated server get. A test fails if the seeds give
 * one of these options only one value.
 *
 * @param zab null for a single server
 */
public record ServerSettings(
        ZabOptions zab,
        MemberOptions member,
        PeerOptions peer,
        PrepareOptions prepare,
        TreeOptions tree,
        NetworkOptions network,
        boolean admitsOnlyListed) {}
