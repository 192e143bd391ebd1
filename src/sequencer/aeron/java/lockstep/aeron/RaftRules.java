package lockstep.aeron;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * Enforces three Raft rules that Aeron's consensus module breaks. Without them a cluster can lose
 * committed entries. This class intercepts messages from the other members before the module reads
 * them.
 *
 * <p>1. A member that has voted for another member in a term, or has heard from that term's leader,
 * never follows a leader of an older term. Otherwise those two could commit entries while the vote
 * still elects a third member, which would then truncate them. The older leader learns of the newer
 * term, and a new election follows.
 *
 * <p>2. The end of a member's log acknowledges only the prefix that it shares with this leader's
 * log: up to the end of the term that both know. Aeron compares only positions, so it mistakes a
 * former leader's own entries for copies of the new ones.
 *
 * <p>3. A member truncates its log only after the end of an older term. A leader whose election is
 * not quite over reports the start of its own term as that term's end. A follower that is searching
 * for a leader at that moment then truncates the first entries of the term. It also writes the
 * wrong end to its recording log, and as the next leader it makes all others truncate committed
 * entries.
 *
 * <p>A member whose log is in doubt also has a vote floor (recovery_rule.h). It never votes for a
 * candidate whose log is below the floor.
 *
 * <p>election_model_test.cc shows that the first two rules are necessary.
 *
 * <p>The module has no hook for this, so its message handler is replaced by reflection.
 *
 * <p>Threads: the sequencer thread.
 */
final class RaftRules implements FragmentHandler {
  // Older than any log, so that no member votes for it.
  private static final long NO_LOG = Long.MIN_VALUE + 1;
  // The position in a leader's request for votes in its own term, which Aeron itself ignores.
  private static final long RESIGNATION = -1;

  private final ConsensusModule.Context context;
  private final FragmentHandler module;
  private final ClusterMember[] members;
  private final CatchUpEnd catchUpEnd;
  private final AppendPositionDecoder position = new AppendPositionDecoder();
  private final CanvassPositionDecoder canvass = new CanvassPositionDecoder();
  private final MessageHeaderDecoder message = new MessageHeaderDecoder();
  private final NewLeadershipTermDecoder newTerm = new NewLeadershipTermDecoder();
  private final RequestVoteDecoder voteRequest = new RequestVoteDecoder();
  private final MessageHeaderEncoder responseHeader = new MessageHeaderEncoder();
  private final RequestVoteEncoder response = new RequestVoteEncoder();
  private final BufferClaim claim = new BufferClaim();
  private final ExpandableArrayBuffer corrected = new ExpandableArrayBuffer();
  private final NewLeadershipTermEncoder correction = new NewLeadershipTermEncoder();
  // This member never follows a leader of an older term. At startup this is the newest term in
  // which the member may have voted.
  private long oldestTerm;
  private long floorTerm = Aeron.NULL_VALUE;
  private long floorPosition;
  private long resignedTerm = Aeron.NULL_VALUE;

  private RaftRules(
      final ConsensusModule.Context context,
      final FragmentHandler module,
      final ClusterMember[] members,
      final CatchUpEnd catchUpEnd) {
    this.catchUpEnd = catchUpEnd;
    this.context = context;
    this.module = module;
    this.members = members;
    oldestTerm = newestTerm();
  }

  static RaftRules add(final ConsensusModule module, final CatchUpEnd catchUpEnd)
      throws ReflectiveOperationException {
    final Object agent = Internals.agentOf(module);
    final Object messages = Internals.valueOf(agent, "consensusAdapter");
    final RaftRules rules =
        new RaftRules(
            module.context(),
            (FragmentHandler) messages,
            (ClusterMember[]) Internals.valueOf(agent, "activeMembers"),
            catchUpEnd);
    Internals.replace(messages, "fragmentAssembler", new FragmentAssembler(rules));
    return rules;
  }

  /** This member may already have voted in newestTerm. */
  void setFloor(final long term, final long position, final long newestTerm) {
    floorTerm = term;
    floorPosition = position;
    oldestTerm = Math.max(oldestTerm, newestTerm);
  }

  boolean reachesFloor(final long term, final long position) {
    return term > floorTerm || (term == floorTerm && position >= floorPosition);
  }

  /** Whether the members that have recorded more than this position are a majority. */
  boolean hasMajorityBeyond(final long recorded) {
    int count = 0;
    for (final ClusterMember member : members) {
      count += member.logPosition() > recorded ? 1 : 0;
    }
    return count > members.length / 2;
  }

  /** Whether a majority has voted for this candidate, and nobody against it. */
  boolean hasWon(final long term) {
    return ClusterMember.isQuorumLeader(members, term);
  }

  /** Tells the followers not to wait for this leader's heartbeats or its vote. */
  void resign() {
    for (final ClusterMember member : members) {
      if (member.id() != context.clusterMemberId()) {
        sendNotice(member, RESIGNATION, context.leadershipTermIdCounter().get());
      }
    }
  }

  /** The newest term whose leader has resigned. */
  long resignedTerm() {
    return resignedTerm;
  }

  private long newestTerm() {
    return context.nodeStateFile().candidateTerm().candidateTermId();
  }

  @Override
  public void onFragment(
      final DirectBuffer buffer, final int offset, final int length, final Header header) {
    message.wrap(buffer, offset);
    if (message.templateId() == CanvassPositionDecoder.TEMPLATE_ID
        && isForgotten(canvass.wrapAndApplyHeader(buffer, offset, message).logLeadershipTermId())) {
      return;
    }
    if (message.templateId() == NewLeadershipTermDecoder.TEMPLATE_ID) {
      newTerm.wrapAndApplyHeader(buffer, offset, message);
      if (newTerm.leadershipTermId() < oldestTerm) {
        notifyNewerTerm(newTerm.leaderMemberId());
        return;
      }
      oldestTerm = newTerm.leadershipTermId();
      if (newTerm.logLeadershipTermId() == newTerm.leadershipTermId()) {
        // Rewrite the message to what a leader sends after its election is over.
        corrected.putBytes(0, buffer, offset, length);
        correction
            .wrap(corrected, MessageHeaderDecoder.ENCODED_LENGTH)
            .nextTermBaseLogPosition(Aeron.NULL_VALUE);
        module.onFragment(corrected, 0, length, header);
        return;
      }
    }
    if (message.templateId() == RequestVoteDecoder.TEMPLATE_ID) {
      onVoteRequest(buffer, offset, length, header);
    } else {
      module.onFragment(buffer, offset, length, header);
    }
    if (message.templateId() == AppendPositionDecoder.TEMPLATE_ID) {
      onPosition(position.wrapAndApplyHeader(buffer, offset, message));
    }
    correctPositions();
  }

  /**
   * Whether the recording log no longer says where this term ended. Aeron would let a member with
   * such a log keep its uncommitted entries. That member must heal instead (join_gate.h).
   */
  private boolean isForgotten(final long term) {
    final List<RecordingLog.Entry> entries = context.recordingLog().entries();
    return !entries.isEmpty() && term + 1 < entries.get(0).leadershipTermId;
  }

  private void onPosition(final AppendPositionDecoder report) {
    if (report.flags() != CatchUpEnd.CATCHES_UP
        || context.clusterNodeRoleCounter().get() != Cluster.Role.LEADER.code()
        || report.leadershipTermId() != context.leadershipTermIdCounter().get()) {
      return;
    }
    for (final ClusterMember member : members) {
      if (member.id() == report.followerMemberId()) {
        catchUpEnd.onPosition(member, report.leadershipTermId(), report.logPosition());
      }
    }
  }

  private void onVoteRequest(
      final DirectBuffer buffer, final int offset, final int length, final Header header) {
    voteRequest.wrapAndApplyHeader(buffer, offset, message);
    final long logTerm = voteRequest.logLeadershipTermId();
    if (logTerm == NO_LOG && voteRequest.logPosition() == RESIGNATION) {
      resignedTerm = Math.max(resignedTerm, voteRequest.candidateTermId());
      return;
    }
    if (logTerm != NO_LOG
        && (!reachesFloor(logTerm, voteRequest.logPosition()) || isForgotten(logTerm))) {
      return;
    }
    module.onFragment(buffer, offset, length, header);
    if (context.electionStateCounter().get() == ElectionState.FOLLOWER_BALLOT.code()
        && newestTerm() == voteRequest.candidateTermId()) {
      oldestTerm = voteRequest.candidateTermId();
    }
  }

  /** A leader that learns of a newer term steps down. */
  private void notifyNewerTerm(final int leader) {
    for (final ClusterMember member : members) {
      if (member.id() == leader) {
        sendNotice(member, 0, oldestTerm);
      }
    }
  }

  /** Sends a vote request that no member grants, unless the channel is full. */
  private void sendNotice(final ClusterMember member, final long logPosition, final long term) {
    final int length = MessageHeaderEncoder.ENCODED_LENGTH + RequestVoteEncoder.BLOCK_LENGTH;
    if (member.publication() != null && member.publication().tryClaim(length, claim) > 0) {
      response
          .wrapAndApplyHeader(claim.buffer(), claim.offset(), responseHeader)
          .logLeadershipTermId(NO_LOG)
          .logPosition(logPosition)
          .candidateTermId(term)
          .candidateMemberId(context.clusterMemberId())
          .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
      claim.commit();
    }
  }

  /** Also call this before each duty cycle during an election, to correct older positions. */
  void correctPositions() {
    final RecordingLog log = context.recordingLog();
    for (final ClusterMember member : members) {
      final RecordingLog.Entry next = log.findTermEntry(member.leadershipTermId() + 1);
      if (member.id() == context.clusterMemberId()) {
        clearWrongEnd(log, member);
      } else if (member.leadershipTermId() > newestTerm()) {
        member.logPosition(0);
      } else if (next != null && member.logPosition() > next.termBaseLogPosition) {
        member.logPosition(next.termBaseLogPosition);
      }
    }
  }

  /** An earlier version of this program may have recorded a wrong end of term: see rule 3. */
  private static void clearWrongEnd(final RecordingLog log, final ClusterMember self) {
    final RecordingLog.Entry last = log.findLastTerm();
    if (last != null
        && last.leadershipTermId == self.leadershipTermId()
        && last.logPosition != Aeron.NULL_VALUE
        && last.logPosition < self.logPosition()) {
      log.commitLogPosition(last.leadershipTermId, Aeron.NULL_VALUE);
    }
  }
}
